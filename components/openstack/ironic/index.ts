import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { environmentName } from "../../service/configuration";
import { consumer, type ServiceDescription, type Workload, wsgi } from "../../service/description";
import { type GatewayCa, gatewayCaFile } from "../../service/gateway-ca";
import type { InstallContext } from "../../service/install-context";
import { environment, importable, PROGRAMS, python, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { greenPool } from "../../service/shared-config";
import { endpoints, type IronicSpec } from "./definition";
import { networkBoot } from "./network-boot";
import type { AgentImages, MachineNetwork } from "./settings";

/** `Given` is inferred: the configuration as it is written. */
export interface IronicArgs<Given = object> extends OpenStackServiceArgs<Checked<"ironic", Given>> {
  keystone: IdentityService;
  /** What machines start to be worked on. Default: each one's `driver_info` says it. */
  agent?: AgentImages;
  /** Where Neutron gives machines their addresses, and they start by PXE. Default: they start from virtual media only. */
  network?: MachineNetwork;
  /** CA that an agent booted from virtual media trusts for the public API. Default: those in its ramdisk. */
  gatewayCa?: GatewayCa;
}

/** Ironic: whole machines, by their management controllers. https://docs.openstack.org/ironic/latest/ */
export class Ironic<const Given = object> extends OpenStackService {
  constructor(name: string, args: IronicArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Ironic", name, ironic(args), args, opts);
  }

  static install({ settings, args, opts, get }: InstallContext<IronicSpec>): Ironic {
    const { agent, network } = settings.ironic;
    const uses = network && [get("neutron")];
    return new Ironic("ironic", { ...args("ironic"), agent, network, uses }, opts);
  }
}

const state = "/var/lib/ironic";

/** What a conductor has for its machines, and where they fetch it. */
const files = { folder: `${state}/httpboot`, port: 8089 };

/** Serves them. The disks in it are links to where images are kept. */
const fileServer = [
  ...["sh", "-c", 'mkdir -p "$0" && exec "$@"', files.folder],
  `${environment}/bin/uwsgi`,
  `--http-socket=0.0.0.0:${files.port}`,
  `--check-static=${files.folder}`,
  `--static-safe=${state}/images`,
  "--offload-threads=4",
  "--honour-range",
  "--master",
  "--die-on-term",
  "--disable-logging",
];

/** Since 2025.2, Ironic runs on native threads, which only `ironic.wsgi` selects. */
function apiWorkload(release = ""): Workload {
  const options = { port: endpoints.api.port, health: "/" };
  return release < "2025.2"
    ? wsgi("ironic_api:application=", { ...options, ...importable("ironic_api.py") })
    : wsgi("ironic.wsgi:application=", options);
}

const conductorCommand = (release = ""): string[] =>
  release < "2025.2" ? pythonCommand("ironic_conductor.py") : [`${environment}/bin/ironic-conductor`];

export function ironic({
  release,
  region,
  publicUrl,
  agent,
  network,
  gatewayCa,
  config: given,
}: Pick<IronicArgs, "region" | "publicUrl" | "agent" | "network" | "gatewayCa" | "config"> & {
  release?: string;
}) {
  // The script sets the option in the environment, which would override the operator's own value.
  const hasOwnCa = given?.["ironic.conf"]?.agent?.api_ca_file !== undefined;
  const ca = gatewayCa && !hasOwnCa ? gatewayCaFile("ironic", gatewayCa) : undefined;
  const withCa = ca ? ["sh", `${PROGRAMS}/ironic-agent-ca.sh`, ca.path, `${state}/agent-ca.crt`, python] : [];
  const pxe = network && networkBoot(network, region);
  const internal = { region_name: region, valid_interfaces: ["internal"] };
  return {
    name: "ironic",
    catalog: [{ type: endpoints.api.type, name: "ironic", workload: "api" }],
    databases: { ironic: "database" },
    messaging: true,
    clients: ["service_catalog", "glance", "neutron", "nova", "cinder"],
    workloads: {
      api: apiWorkload(release),
      // Each has its share of the machines, which reach it at the address of its node.
      conductor: consumer([...withCa, ...conductorCommand(release)], {
        host: { network: true },
        nodes: { onePerNode: true },
        beside: { files: fileServer },
        sidecars: pxe?.sidecars,
        volumes: ca?.volumes,
        env: [
          ...greenPool("database"),
          ...(pxe?.env ?? []),
          { name: "HOST_IP", field: "status.hostIP" },
          { name: environmentName("DEFAULT", "host"), field: "metadata.name" },
          { name: environmentName("DEFAULT", "my_ip"), value: "$(HOST_IP)" },
          { name: environmentName("deploy", "http_url"), value: `http://$(HOST_IP):${files.port}` },
        ],
      }),
    },
    // No upgrade check: ironic-status reads columns that only the migration adds. ironic-dbsync checks the object versions itself.
    migrations: { "db-sync": [`${environment}/bin/ironic-dbsync`, "upgrade"] },
    scriptTargets: { "provider_network.py": ["keystone", "neutron"] },
    jobOptions: {},
    jobs: pxe?.jobs,
    texts: { ...pxe?.texts, ...ca?.texts },
    secrets: pxe?.secrets,
    afterwards: {
      "online-migrations": { command: [`${environment}/bin/ironic-dbsync`, "online_data_migrations"] },
    },
    calls: ["cinder", "glance", "neutron", "nova"],
    config: config("ironic", {
      "ironic.conf": {
        DEFAULT: {
          // The last one touches no machine: it is for trials of the API, Tempest's among them.
          enabled_hardware_types: ["redfish", ...(pxe ? ["ipmi"] : []), "fake-hardware"],
          enabled_boot_interfaces: ["redfish-virtual-media", ...(pxe ? ["ipxe"] : []), "fake"],
          enabled_console_interfaces: ["no-console", "fake"],
          enabled_deploy_interfaces: ["direct", "ramdisk", "fake"],
          enabled_inspect_interfaces: ["agent", "redfish", "no-inspect", "fake"],
          enabled_raid_interfaces: ["agent", "redfish", "no-raid", "fake"],
          enabled_vendor_interfaces: ["redfish", "no-vendor", "fake"],
          default_network_interface: pxe ? "flat" : "noop",
          // Where Debian and Ubuntu have it.
          isolinux_bin: "/usr/lib/ISOLINUX/isolinux.bin",
          // Nova hands out the machines of all projects.
          rbac_service_role_elevated_access: true,
        },
        conductor: {
          ...(agent ? { deploy_kernel: agent.kernel, deploy_ramdisk: agent.ramdisk } : {}),
          ...(agent?.bootloader ? { bootloader: agent.bootloader } : {}),
        },
        pxe: { tftp_root: `${state}/tftpboot`, tftp_master_path: `${state}/tftpboot/master_images` },
        deploy: { http_root: files.folder },
        redfish: { use_swift: false },
        agent: { deploy_logs_local_path: `${state}/deploy-logs` },
        // What the machines themselves call.
        service_catalog: { ...internal, endpoint_override: publicUrl },
        ...{ glance: internal, neutron: internal, nova: internal, cinder: internal },
      },
    }),
  } satisfies ServiceDescription<Config<"ironic">>;
}
