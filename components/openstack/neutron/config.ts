import { config } from "../../../releases/catalogue/types";
import { authorityFile } from "../../service/internal-tls";
import { environment } from "../../service/program";
import { originOf } from "../../service/service-url";
import { logOptions } from "../../service/shared-config";
import type { Network } from "../ovn/network";
import { ovnLogin } from "../ovn/ovn-client";
import { openvswitchFolder } from "../ovn/access";
import { endpoints } from "./definition";
import type { NeutronSurroundings } from "./index";

/** Those of Neutron's own that OVN does: https://docs.openstack.org/neutron/latest/ovn/gaps.html says which it does not. */
const servicePlugins = ["ovn-router", "qos", "trunk", "segments", "port_forwarding", "log"];

/** Requests that a process of the API works on at a time. In 2025.1 and 2025.2, it has only one thread. */
export const requestsPerWorker = 2;

export const defaultDnsDomain = "openstack.internal.";

/** 2026.1 has renamed the option. The new name would take precedence over a user's value under the old one. */
const projectNetworkTypes = ({ release, config: given }: NeutronSurroundings): string =>
  release < "2026.1" || given?.["ml2_conf.ini"]?.ml2?.tenant_network_types
    ? "tenant_network_types"
    : "project_network_types";

export function neutronConfig(args: NeutronSurroundings) {
  const { namespace, release, region, workers = 1 } = args;
  const endpoint = { region_name: region, endpoint_type: "internal" } as const;
  const mtus = mtuOptions(args);
  return config("neutron", {
    "neutron.conf": {
      DEFAULT: {
        core_plugin: "ml2",
        service_plugins: servicePlugins,
        ...(release < "2026.2"
          ? { bind_host: "0.0.0.0", bind_port: endpoints.api.port, api_workers: workers }
          : {}),
        api_paste_config: `${environment}/etc/neutron/api-paste.ini`,
        // A pod that ends would close connections just as clients send the next request. uwsgi keeps none either way.
        ...(release < "2025.1" ? { wsgi_keep_alive: false, wsgi_default_pool_size: requestsPerWorker } : {}),
        // There are no agents to hear from, or to tell of changes.
        rpc_workers: 0,
        rpc_state_report_workers: 0,
        dhcp_agent_notification: false,
        dns_domain: defaultDnsDomain,
        ...(mtus.global === undefined ? {} : { global_physnet_mtu: mtus.global }),
        ...(args.named ? { external_dns_driver: "designate" } : {}),
      },
      // A request that makes a port holds up to three connections. With fewer, some hold what others wait for, for good.
      database: { max_pool_size: 2, max_overflow: 4 },
      nova: endpoint,
      placement: endpoint,
      ...(args.named ? { designate: { url: `${originOf("designate-api", 9001, args)}/v2` } } : {}),
    },
    "ml2_conf.ini": {
      ml2: {
        mechanism_drivers: ["ovn"],
        type_drivers: [args.tunnel, "vlan", "flat"],
        [projectNetworkTypes(args)]: [args.tunnel],
        extension_drivers: ["port_security", "qos", "dns_domain_ports"],
        overlay_ip_version: 4,
        ...mtus.ml2,
      },
      ...typeDrivers(args),
      ovn: {
        ...ovnLogin,
        ovn_metadata_enabled: true,
        // Seconds. By default each address that a router ever spoke to stays in the southbound database for good.
        mac_binding_age_threshold: 300,
        // Where all nodes reach the provider networks, none has to ask a gateway.
        enable_distributed_floating_ip: args.gateways === undefined,
        // Otherwise instances would be told those of the pod, which are the cluster's own.
        dns_servers: ["9.9.9.9", "1.1.1.1"],
        // The default since 2025.1.
        ...(release < "2025.1" ? { ovn_emit_need_to_frag: true } : {}),
      },
    },
    "neutron_ovn_metadata_agent.ini": {
      DEFAULT: {
        ...logOptions({}, args),
        nova_metadata_host: `nova-metadata.${namespace}.svc`,
        nova_metadata_port: 8775,
        ...(args.internalTls
          ? { nova_metadata_protocol: "https" as const, auth_ca_cert: authorityFile }
          : {}),
      },
      ovs: { ovsdb_connection: `unix:${openvswitchFolder}/db.sock` },
      oslo_concurrency: { lock_path: "/tmp" },
    },
  });
}

/** Neutron caps every network at global_physnet_mtu (plugins/ml2/drivers/helpers.py), so that is the largest of them. */
function mtuOptions({ mtu, providerNetworks }: Network) {
  const providers = Object.entries(providerNetworks);
  if (mtu === undefined && providers.every(([, provider]) => provider.mtu === undefined)) return {};
  const path = mtu ?? 1500;
  const physical = providers.map(([name, provider]) => [name, provider.mtu ?? path] as const);
  return {
    global: Math.max(path, ...physical.map(([, one]) => one)),
    ml2: { path_mtu: path, physical_network_mtus: physical.map(([name, one]) => `${name}:${one}`) },
  };
}

/** Which networks there may be, of each type. */
function typeDrivers({ tunnel, providerNetworks }: Network) {
  const networks = Object.entries(providerNetworks);
  // Neutron picks a VNI at random, then refuses one above OVN's max_tunid, which has 12 bits with VXLAN.
  const vni_ranges = [tunnel === "vxlan" ? "1:4095" : "1:65536"];
  return {
    // Room for OVN's own fields.
    ...(tunnel === "geneve" ? { ml2_type_geneve: { vni_ranges, max_header_size: 38 } } : {}),
    ...(tunnel === "vxlan" ? { ml2_type_vxlan: { vni_ranges } } : {}),
    ml2_type_flat: { flat_networks: networks.filter(([, { flat = true }]) => flat).map(([name]) => name) },
    ml2_type_vlan: {
      network_vlan_ranges: networks.flatMap(([name, { vlans }]) => (vlans ? [`${name}:${vlans}`] : [])),
    },
  };
}
