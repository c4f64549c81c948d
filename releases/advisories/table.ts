import type { Component } from "../versions";

/**
 * Whether a stack sets a key under `genestack:SERVICE`, or an option (`group.option`) in that service's `config` or
 * `unchecked`. With a pattern, the value as JSON must also match it.
 */
export type Sets = (key: string, pattern?: RegExp) => boolean;

export interface Advisory {
  id: string;
  /** Default: every service with an API. */
  service?: Component;
  /** Its name in the lock files. Default: the service's name. */
  package?: string;
  /** Ranges of affected versions, separated by commas. */
  affected: string;
  /** The script that closes it. Pods mount it only if their release has an affected version. */
  wrapper?: string;
  /** The settings that expose it. Default: all. */
  onlyIf?: (sets: Sets) => boolean;
}

const importMethods = "DEFAULT.enabled_import_methods";

const hasWebDownload = (sets: Sets): boolean =>
  sets(importMethods) ? sets(importMethods, /web-download/) : sets("webServers");

const bootsOverNetwork = (sets: Sets): boolean =>
  sets("network") || sets("DEFAULT.enabled_boot_interfaces", /pxe|http/);

/**
 * The advisories of https://security.openstack.org/ossalist.html, up to OSSA-2026-061, that affect a version in
 * images/requirements.
 */
export const advisories: Advisory[] = [
  {
    id: "OSSA-2025-002",
    service: "keystone",
    affected: "<26.0.1, ==27.0.0, ==28.0.0",
    wrapper: "keystone_api.py",
  },
  {
    id: "OSSA-2026-001",
    package: "keystonemiddleware",
    affected: ">=10.5.0 <10.7.2, >=10.8.0 <10.9.1, >=10.10.0 <10.12.1",
    onlyIf: (sets) => sets("ext_oauth2_auth.introspect_endpoint"),
  },
  {
    id: "OSSA-2026-002",
    service: "nova",
    affected: "<30.2.2, >=31.0.0 <31.2.1, >=32.0.0 <32.1.1",
    onlyIf: (sets) => sets("libvirt.images_type", /flat|raw/) || sets("DEFAULT.use_cow_images", /false/i),
  },
  {
    id: "OSSA-2026-004",
    service: "glance",
    affected: "<29.1.1, >=30.0.0 <30.1.1, ==31.0.0",
    onlyIf: (sets) => hasWebDownload(sets) || sets(importMethods, /glance-download/),
  },
  {
    id: "OSSA-2026-005",
    service: "keystone",
    affected: ">=14.0.0 <26.1.1, ==27.0.0, ==28.0.0, ==29.0.0",
    wrapper: "ossa_2026_005.py",
  },
  {
    id: "OSSA-2026-007",
    service: "keystone",
    affected: ">=8.0.0 <25.0.1, >=26.0.0 <26.1.1, >=27.0.0 <27.0.1, >=28.0.0 <28.0.1",
    onlyIf: (sets) => sets("domains", /:/) || sets("identity.driver", /ldap/),
  },
  {
    id: "OSSA-2026-008",
    service: "ironic",
    affected: ">=4.3.0 <26.1.6, >=27.0.0 <29.0.5, >=30.0.0 <32.0.1, >=33.0.0 <35.0.1",
    onlyIf: (sets) => sets("DEFAULT.enabled_console_interfaces", /ipmitool/),
  },
  {
    id: "OSSA-2026-010",
    service: "ironic",
    affected: ">=17.0.0 <26.1.6, >=27.0.0 <29.0.5, >=30.0.0 <32.0.1, >=33.0.0 <35.0.1",
    onlyIf: (sets) => sets("DEFAULT.enabled_hardware_types", /idrac/),
  },
  {
    id: "OSSA-2026-012",
    service: "ironic",
    affected: ">=17.0.0 <26.1.7, >=27.0.0 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2",
    onlyIf: (sets) => sets("DEFAULT.enabled_deploy_interfaces", /anaconda/),
  },
  {
    id: "OSSA-2026-013",
    service: "ironic",
    affected: ">=23.0.4 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2",
    wrapper: "ossa_2026_013.py",
  },
  {
    id: "OSSA-2026-015",
    service: "keystone",
    affected: ">=14.0.0 <27.0.2, >=28.0.0 <28.0.2, >=29.0.0 <29.0.2",
    wrapper: "ossa_2026_015.py",
  },
  // A second path to the same result, which no version has closed.
  { id: "OSSA-2026-015", service: "keystone", affected: ">=14.0.0", wrapper: "ossa_2026_015_keys.py" },
  {
    id: "OSSA-2026-017",
    service: "ironic",
    affected: ">=17.0.0 <26.1.7, >=27.0.0 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2",
    onlyIf: bootsOverNetwork,
  },
  {
    id: "OSSA-2026-018",
    service: "ironic",
    affected: ">=17.0.0 <26.1.7, >=27.0.0 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2",
    wrapper: "ossa_2026_018.py",
  },
  {
    id: "OSSA-2026-019",
    service: "ironic",
    affected: ">=17.0.0 <26.1.7, >=27.0.0 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2",
    onlyIf: bootsOverNetwork,
  },
  {
    id: "OSSA-2026-021",
    service: "neutron",
    affected: ">=25.0.0 <25.2.4, >=26.0.0 <26.0.4, >=27.0.0 <27.0.3, ==28.0.0",
  },
  {
    id: "OSSA-2026-022",
    service: "nova",
    affected: ">=18.0.0 <31.3.1, >=32.0.0 <32.2.1, >=33.0.0 <33.0.2",
    wrapper: "ossa_2026_022.py",
  },
  {
    id: "OSSA-2026-023",
    service: "ironic",
    affected: ">=17.0.0 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2, >=36.0.0 <37.0.1",
    wrapper: "ossa_2026_023.py",
  },
  {
    id: "OSSA-2026-025",
    service: "ironic",
    affected: ">=22.1.0 <29.0.6, >=30.0.0 <32.0.2, >=33.0.0 <35.0.2, >=36.0.0 <37.0.1",
    onlyIf: (sets) => sets("network") || sets("DEFAULT.enabled_hardware_types", /ipmi/),
  },
  {
    id: "OSSA-2026-032",
    service: "neutron",
    affected: ">=14.0.0 <26.0.6, >=27.0.0 <27.0.4, >=28.0.0 <28.0.2",
    // The OVN driver disables the extension subnet_onboard.
    onlyIf: (sets) => sets("ml2.mechanism_drivers") && !sets("ml2.mechanism_drivers", /ovn/),
  },
  {
    id: "OSSA-2026-034",
    service: "designate",
    affected: ">=1.0.0 <20.0.2, ==21.0.0, ==22.0.0",
    onlyIf: (sets) => sets("pools", /:/),
  },
  {
    id: "OSSA-2026-035",
    service: "octavia",
    affected: "<16.0.2, ==17.0.0, ==18.0.0",
    wrapper: "ossa_2026_035.py",
  },
  {
    id: "OSSA-2026-037",
    service: "keystone",
    affected: ">=13.0.0 <27.0.3, >=28.0.0 <28.0.3, >=29.0.0 <29.0.3",
    wrapper: "ossa_2026_037.py",
  },
  {
    id: "OSSA-2026-038",
    service: "glance",
    affected: ">=16.0.0 <30.2.1, >=31.0.0 <31.1.1, >=32.0.0 <32.0.1",
    onlyIf: (sets) => hasWebDownload(sets) || sets("DEFAULT.enabled_backends", /:\W*http\b/),
  },
  {
    id: "OSSA-2026-039",
    service: "octavia",
    affected: ">=0.8.0 <16.1.0, ==17.0.0, ==18.0.0",
    wrapper: "ossa_2026_039.py",
  },
  {
    id: "OSSA-2026-040",
    service: "blazar",
    affected: ">=1.0.0 <15.1.1, ==16.0.0, ==17.0.0",
    onlyIf: (sets) => sets("api.api_v2_controllers", /leases/),
  },
  {
    id: "OSSA-2026-045",
    service: "cinder",
    affected: ">=9.0.0 <26.3.1, ==27.0.0, ==28.0.0, ==29.0.0",
    wrapper: "ossa_2026_045.py",
  },
  {
    id: "OSSA-2026-047",
    service: "ironic",
    affected: ">=18.1.0 <=29.1.1, >30.0.0 <=32.1.1, >33.0.0 <=35.1.1, >36.0.0 <=39.0.1",
    wrapper: "ossa_2026_047.py",
  },
  {
    id: "OSSA-2026-048",
    service: "ironic",
    affected: ">=17.0.0 <=29.1.1, >30.0.0 <=32.1.1, >33.0.0 <=35.1.1, >36.0.0 <=39.0.1",
    wrapper: "ossa_2026_048.py",
  },
  {
    id: "OSSA-2026-049",
    service: "ironic",
    affected: ">=16.2.0 <29.1.1, >=30.0.0 <32.1.1, >=33.0.0 <35.1.1, >=36.0.0 <39.0.1",
    wrapper: "ossa_2026_049.py",
  },
  {
    id: "OSSA-2026-050",
    package: "keystonemiddleware",
    affected: "<10.9.2, >=10.10.0 <10.12.2, >=11.0.0 <12.0.1, >=13.0.0 <13.0.2",
    wrapper: "ossa_2026_050.py",
  },
  {
    id: "OSSA-2026-051",
    service: "cinder",
    affected: "<27.1.1, >=28.0.0 <28.1.1, >=29.0.0 <29.1.1",
    wrapper: "ossa_2026_051.py",
  },
  {
    id: "OSSA-2026-052",
    package: "keystonemiddleware",
    affected: "<10.13.1, >=11.0.0 <12.1.1, >=13.0.0 <13.0.3",
    wrapper: "ossa_2026_052.py",
  },
  {
    id: "OSSA-2026-054",
    service: "ironic",
    affected: ">=35.0.0 <35.2.1, >=36.0.0 <39.0.0",
    onlyIf: (sets) => sets("DEFAULT.enabled_deploy_interfaces", /autodetect/),
  },
  {
    id: "OSSA-2026-055",
    service: "nova",
    affected: ">=26.0.0 <32.2.2, >=33.0.0 <33.0.3, >=34.0.0 <34.0.1",
    wrapper: "ossa_2026_055.py",
  },
  {
    id: "OSSA-2026-056",
    service: "ironic",
    affected: ">=14.0.0 <32.2.1, >=33.0.0 <35.2.1, >=36.0.0 <39.0.1",
    wrapper: "ossa_2026_056.py",
  },
  {
    id: "OSSA-2026-057",
    service: "skyline",
    package: "skyline-apiserver",
    affected: ">=1.0.0 <7.0.1, ==8.0.0, ==9.0.0",
    onlyIf: (sets) => sets("default.prometheus_endpoint"),
  },
  {
    id: "OSSA-2026-060",
    service: "glance",
    package: "glance-store",
    affected: ">=5.4.0 <5.7.1, ==5.8.0",
    onlyIf: (sets) => sets("stores", /"type":"swift"/) && sets("DEFAULT.show_multiple_locations", /true/i),
  },
  {
    id: "OSSA-2026-061",
    service: "glance",
    affected: ">=11.0.0 <31.1.1, ==32.0.0, ==33.0.0",
    wrapper: "ossa_2026_061.py",
  },
];
