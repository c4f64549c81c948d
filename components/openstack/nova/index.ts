import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { apiPorts } from "../../../releases/services";
import { registerObject } from "../../chart";
import { podNames } from "../../chart/stateful-set";
import type { Credentials } from "../../infrastructure/credentials";
import { untilListening } from "../../service/await-connections";
import { poolFor } from "../../service/ceph-settings";
import { environmentName } from "../../service/configuration";
import {
  consumer,
  type Pod,
  type ServiceDescription,
  type Workload,
  wsgi,
  type WsgiOptions,
} from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { keyManager, keyManagerClient } from "../../service/key-manager";
import { environment, programs, pythonCommand } from "../../service/program";
import { seed } from "../../service/seed";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { serviceClean } from "../../service/service-clean";
import { originOf } from "../../service/service-url";
import { greenPool, nativeHeartbeat } from "../../service/shared-config";
import type { EnvValues } from "../../service/values";
import { cephKeys, fileBackends } from "../cinder/backends";
import { backendsOf } from "../cinder/settings";
import { bareMetal } from "./bare-metal";
import { diskAccess } from "./ceph";
import { type Compute, type ComputeGroup, computeOptions, computeWorkloads, groupFiles } from "./compute";
import { endpoints } from "./definition";
import { filterOptions, type Scheduling } from "./filters";
import { metrics } from "./metrics";
import { consolePorts } from "./libvirt";
import { certificates, certificatesJob, serversMove } from "./migration";
import { nodeCertificates } from "./node-certificates";
import { policies } from "./policies";
import { apiFile, programFiles, schedulerFile } from "./program-files";
import { scaleDownGuard, scaleDownGuardPolicy } from "./scale-down-guard";
import { computeOf, libvirtImageOf, type NovaSpec } from "./settings";
import { usesVencrypt, vencryptClient } from "./vencrypt";

/** `Given` is inferred: the configuration as it is written. */
export interface NovaArgs<Given = {}> extends OpenStackServiceArgs<Checked<"nova", Given>>, Scheduling {
  keystone: IdentityService;
  /** What runs servers on the nodes. */
  compute: Compute;
  /** Compute nodes with settings of their own, by a name for them. */
  computeGroups?: Record<string, ComputeGroup>;
  /** How users see the screens of their servers: in a browser, or not at all. Default: novnc. */
  console?: "novnc" | "none";
  /** Whether it hands out the machines of Ironic as well. Default: false. */
  bareMetal?: boolean;
  /** Whether a new cloud gets the flavors m1.tiny to m1.xlarge. Default: true. */
  defaultFlavors?: boolean;
  /** Its agents ask for the instances' metadata. */
  neutron: {
    readonly metadataSecret: string;
    readonly metadataCredentials: Credentials;
    readonly dnsDomain?: string;
  };
}

/** Nova: servers. https://docs.openstack.org/nova/latest/ */
export class Nova<const Given = {}> extends OpenStackService {
  constructor(name: string, args: NovaArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    const { metadataSecret, metadataCredentials } = args.neutron;
    super("Nova", name, nova(args), { ...args, reads: { [metadataSecret]: metadataCredentials } }, opts);
    if (args.compute.driver === "libvirt")
      for (const object of scaleDownGuardPolicy(args.namespace))
        registerObject(`${name}-${object.kind.toLowerCase()}`, object, { parent: this });
  }

  static install({ args, opts, get, ...spec }: InstallContext<NovaSpec>): Nova {
    const { services, nova, clusterDomain } = spec.settings;
    const backends = services.includes("cinder") ? backendsOf(spec) : {};
    const compute = {
      ...computeOf(spec),
      image: libvirtImageOf(spec.settings),
      cephKeys: cephKeys(backends),
      cephDisks: poolFor("instances", spec.settings),
      fileBackends: fileBackends(backends),
      reservedMemory: spec.footprint.reservedMemory,
      iscsi: Object.values(backends).some(({ type }) => type === "lvm" || type === "driver"),
      clusterDomain,
      migrationNetwork: nova.migrationNetwork,
      nodeCertificates: spec.settings.nodeCertificates,
    };
    return new Nova(
      "nova",
      {
        ...args("nova"),
        compute,
        computeGroups: nova.computeGroups,
        console: nova.console,
        neutron: get("neutron"),
        bareMetal: services.includes("ironic"),
        reservations: services.includes("blazar"),
        declared: spec.settings.resources,
        defaultFlavors: spec.settings.resources.flavors === undefined,
      },
      opts,
    );
  }
}

const manage = (...words: string[]) => [`${environment}/bin/nova-manage`, ...words];

/** An API, under one name for all its pods: Nova keeps each name in its list of services for good. */
const api = (name: string, files: string[], release?: string): EnvValues[] => [
  { name: "OS_DEFAULT__HOST", value: name },
  // The first one is the paste pipeline, which the image has.
  {
    name: "OS_NOVA_CONFIG_FILES",
    value: [`${environment}/etc/nova/api-paste.ini`, ...files.map((file) => `/etc/nova/${file}`)].join(";"),
  },
  ...nativeHeartbeat(release),
];

/** The first scheduler alone looks for new hosts, as Nova wants it: together they would map a host twice. */
const scheduler = [
  ...["sh", "-c"],
  '[ "$(hostname)" = nova-scheduler-0 ] || export OS_SCHEDULER__DISCOVER_HOSTS_IN_CELLS_INTERVAL=-1; exec "$@"',
  ...["sh", `${environment}/bin/nova-scheduler`],
];

/** The conductor and the scheduler exit if Placement does not answer when they start. */
const awaitPlacement = { placement: { command: untilListening("placement-api", apiPorts.placement) } };

const pools = greenPool("database", "api_database");

/**
 * From 2026.1, a program sleeps for 160 s once its RPC server has finished its calls (`graceful_shutdown` of each manager), and
 * is killed meanwhile. Only nova-compute has work that goes on without a call.
 */
const withoutPause = ({ release = "", config }: NovaSurroundings): EnvValues[] =>
  release >= "2026.1" && !("manager_shutdown_timeout" in (config?.["nova.conf"]?.DEFAULT ?? {}))
    ? [{ name: "OS_DEFAULT__MANAGER_SHUTDOWN_TIMEOUT", value: "0" }]
    : [];

/** How users see the screens of their servers; Debian's noVNC and the original both have this page. */
const novnc = { port: endpoints.novncproxy.port, page: "vnc_lite.html" };

const archive = (days = 90): Pod & { schedule: string } => ({
  schedule: "17 3 * * *",
  // Status 1 says that there was something to do, 0 that there was nothing.
  command: [
    "/bin/sh",
    "-c",
    `"$@" --before "$(date --utc --date='${days} days ago' +%F)" || [ $? -eq 1 ]`,
    "archive",
    ...manage("db", "archive_deleted_rows", "--all-cells", "--until-complete", "--purge"),
  ],
});

/** What the description depends on. */
export type NovaSurroundings = Pick<
  NovaArgs,
  "namespace" | "region" | "exposed" | "config" | "workers" | "replicas" | "patches" | "purgeAfterDays"
> &
  Pick<NovaArgs, "compute" | "computeGroups" | "console" | "bareMetal" | "defaultFlavors"> &
  Scheduling & {
    keystone: Pick<IdentityService, "internalUrl">;
    neutron: Pick<NovaArgs["neutron"], "metadataSecret" | "dnsDomain">;
    internalTls?: object;
    release?: string;
    image?: string;
  };

/** 2026.1 has removed the factory functions, and runs the APIs without eventlet. */
const wsgiApplications = (
  release = "",
): { api: string; metadata: string; apiOptions?: Omit<WsgiOptions, "port"> } =>
  release < "2026.1"
    ? {
        api: "nova.api.openstack.compute.wsgi:init_application",
        metadata: "nova.api.metadata.wsgi:init_application",
      }
    : {
        api: "nova_api:application=",
        metadata: "nova.wsgi.metadata:application=",
        apiOptions: {
          threads: 2,
          loadPolicies: "nova.policy:init",
          volumes: { programs: programs("nova_api.py") },
        },
      };

export function nova(args: NovaSurroundings) {
  const { region, keystone, compute, computeGroups, console = "novnc", neutron, workers = 1 } = args;
  const { min: consumers } = args.replicas;
  const sharedSecret: EnvValues = {
    name: "OS_NEUTRON__METADATA_PROXY_SHARED_SECRET",
    secret: neutron.metadataSecret,
    key: "password",
  };
  const services = { region_name: region, valid_interfaces: ["internal"] };
  const consoleUrl = args.exposed?.novncproxy?.publicUrl ?? originOf("nova-novncproxy", novnc.port, args);
  const driver = computeOptions(compute);
  const applications = wsgiApplications(args.release);
  const ofApis = ["nova.conf", apiFile];
  const machines = args.bareMetal ? bareMetal(region, keystone.internalUrl) : undefined;
  const isLibvirt = compute.driver === "libvirt";
  const vnc = args.config?.["nova.conf"]?.vnc;
  const logLevels = args.config?.["nova.conf"]?.DEFAULT?.default_log_levels;
  const limits = args.config?.["nova.conf"]?.quota?.driver === "nova.quota.UnifiedLimitsDriver";
  const vencrypt = isLibvirt && usesVencrypt(vnc);
  const agents = computeWorkloads(compute, computeGroups, vencrypt);
  const certified =
    isLibvirt && compute.nodeCertificates && serversMove(compute)
      ? nodeCertificates(agents, compute, args)
      : undefined;
  // New programs understand old messages, not the other way round: the conductor is first, and the API last.
  const afterConductor = { dependsOn: ["StatefulSet/conductor"] };
  return {
    name: "nova",
    catalog: [{ type: endpoints.api.type, name: "nova", workload: "api", path: "/v2.1" }],
    // That of cell0 is said by its mapping alone: scripts/cells.py.
    databases: { nova_api: "api_database", nova: "database", nova_cell0: null },
    metrics: metrics(args.config?.["nova.conf"]?.DEFAULT?.service_down_time),
    messaging: true,
    caching: true,
    clients: ["service_user", "placement", "neutron", "cinder", keyManagerClient],
    limits,
    workloads: {
      // No StatefulSets as the ones below: they take no messages but replies, and scale with their load.
      api: {
        ...wsgi(applications.api, { port: endpoints.api.port, health: "/", ...applications.apiOptions }),
        env: api("nova-api", ofApis, args.release),
        // Never `nova`, which cell0 would inherit: scripts/nova_api.py.
        replicaReads: { nova_api: "all" },
        caBundle: limits,
        files: ofApis,
        dependsOn: ["StatefulSet/conductor", "StatefulSet/scheduler"],
      },
      // For Neutron's agents on the nodes. It has no address outside of the cluster, and believes who knows the secret.
      metadata: {
        ...wsgi(applications.metadata, {
          port: 8775,
          health: "/",
          threads: applications.apiOptions?.threads,
        }),
        env: [...api("nova-metadata", ofApis, args.release), sharedSecret],
        files: ofApis,
        ...afterConductor,
      },
      conductor: consumer([`${environment}/bin/nova-conductor`], {
        env: [...pools, ...withoutPause(args)],
        init: awaitPlacement,
        // The periodic tasks of the compute nodes, which never read cell0.
        replicaReads: { nova: "asynchronous" },
        caBundle: limits,
      }),
      scheduler: consumer(scheduler, {
        env: [...pools, ...withoutPause(args)],
        init: awaitPlacement,
        files: ["nova.conf", schedulerFile],
        ...afterConductor,
      }),
      ...(console === "novnc"
        ? { novncproxy: novncproxy(vencrypt ? vencryptClient(vnc) : {}, logLevels) }
        : {}),
      ...agents,
      ...(isLibvirt ? scaleDownGuard(compute) : {}),
      ...certified?.workloads,
      ...machines?.workloads,
    },
    checksUpgrades: true,
    migrations: {
      "api-db-sync": manage("api_db", "sync"),
      cells: pythonCommand("cells.py", `${environment}/bin/nova-manage`),
      // cell0 and the cell of [database].
      "db-sync": manage("db", "sync"),
    },
    scriptTargets: { "certificates.py": [], "node_ca.py": [], "flavors.py": ["database", "keystone", "own"] },
    jobOptions: { "discover-hosts": ["DEFAULT.compute_driver"] },
    ...(isLibvirt
      ? {
          secrets: { [certificates]: "filled", ...certified?.secrets },
          jobs: { [certificates]: certificatesJob(compute), ...certified?.jobs },
        }
      : {}),
    afterwards: {
      "online-migrations": { command: manage("db", "online_data_migrations") },
      // Those that come later, the scheduler finds by itself.
      "discover-hosts": { command: manage("cell_v2", "discover_hosts", "--verbose") },
      ...(args.defaultFlavors !== false && {
        flavors: {
          command: seed(
            "api_database",
            "flavors",
            pythonCommand("flavors.py", "/etc/nova/nova.conf", region),
          ),
          databases: ["nova_api"],
        },
      }),
    },
    cronJobs: {
      archive: archive(args.purgeAfterDays),
      // Pods of StatefulSets keep their names, and APIs share one: there are such services where there are fewer pods now.
      "service-clean": {
        schedule: "7-59/15 * * * *",
        databases: [],
        ...serviceClean("/etc/nova/nova.conf", region, "compute", [
          ...podNames("nova-conductor", consumers),
          ...podNames("nova-scheduler", consumers),
        ]),
      },
    },
    overlays: { ...groupFiles(computeGroups), ...machines?.overlays },
    programFiles,
    texts: isLibvirt && compute.cephDisks ? diskAccess(compute.cephDisks).access.texts : undefined,
    calls: ["glance", "placement", "neutron", "cinder", "barbican", ...(machines?.calls ?? [])],
    egress: console === "novnc" ? [consolePorts] : [],
    policies,
    config: config("nova", {
      "nova.conf": {
        ...driver,
        DEFAULT: {
          ...driver.DEFAULT,
          state_path: "/var/lib/nova",
          // A node that was off starts the servers that ran on it.
          resume_guests_state_on_host_boot: true,
          // An hour, at 3 s each, for Cinder to copy an image to a boot volume. The default is 3 minutes.
          block_device_allocate_retries: 1200,
        },
        api: {
          // Otherwise a database error yields an empty list, from which a drain or Masakari concludes that a node has no instances.
          list_records_by_skipping_down_cells: false,
          // The domain of the host name in the metadata.
          ...(neutron.dnsDomain !== undefined && { dhcp_domain: neutron.dnsDomain }),
        },
        conductor: { workers },
        scheduler: { workers, discover_hosts_in_cells_interval: 60 },
        filter_scheduler: filterOptions(args, args.config?.["nova.conf"]?.filter_scheduler?.enabled_filters),
        // Programs of two releases run side by side while nodes are updated.
        upgrade_levels: { compute: "auto" },
        vnc: {
          enabled: console === "novnc",
          novncproxy_base_url: `${consoleUrl}/${novnc.page}`,
          novncproxy_port: novnc.port,
          // The node's address in the cluster, not all that it has.
          server_listen: "$my_ip",
          server_proxyclient_address: "$my_ip",
        },
        glance: services,
        placement: services,
        neutron: { ...services, service_metadata_proxy: true },
        cinder: { catalog_info: "volumev3::internalURL", os_region_name: region },
        keystone: services,
        // Goes with users' tokens, which may expire while a server is built.
        service_user: { send_service_user_token: true },
        ...keyManager(region, keystone),
      },
    }),
  } satisfies ServiceDescription<Config<"nova">>;
}

/** A process for each screen that is looked at, which reads the cell's database to see whether it may. */
function novncproxy(
  { env = [], volumes }: Pick<Workload, "env" | "volumes">,
  logLevels: string | readonly string[] = ["amqp=WARN", "sqlalchemy=WARN", "stevedore=WARN"],
): Workload {
  return {
    command: (_, port = novnc.port) => [
      `${environment}/bin/nova-novncproxy`,
      ...(port === novnc.port ? [] : [`--vnc-novncproxy_port=${port}`]),
    ],
    port: novnc.port,
    health: `/${novnc.page}`,
    databases: ["nova"],
    usesKeystone: false,
    env: [
      ...env,
      { name: environmentName("cache", "enabled"), value: "false" },
      // At INFO, websockify logs each URL with its token. The option replaces oslo.log's whole list.
      {
        name: environmentName("DEFAULT", "default_log_levels"),
        value: ["nova.console.websocketproxy=WARN", logLevels].flat().join(),
      },
    ],
    volumes,
    stateless: true,
    dependsOn: ["StatefulSet/conductor"],
  };
}
