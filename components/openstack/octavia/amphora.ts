import { addressAt } from "../../../lib/subnet";
import { type Config, config } from "../../../releases/catalogue/types";
import { environmentName } from "../../service/configuration";
import { consumer, type Pod, type ServiceDescription, type Workload } from "../../service/description";
import { keysRules } from "../../service/keys";
import { environment, pythonCommand } from "../../service/program";
import { greenPool } from "../../service/shared-config";
import { valkey } from "../../service/valkey";
import type { EnvValues } from "../../service/values";
import { openvswitchFolder } from "../ovn/access";
import type { Amphora } from "./amphora-settings";
import type { OctaviaSurroundings } from "./index";
import { amphoraSecret } from "./settings";

const certificates = "/etc/amphora";
const configFile = "/etc/octavia/octavia.conf";
const resourcesFile = "amphora.json";

/** Of the management network, the amphorae's security group, and their image. */
const name = "amphora";
const heartbeatPort = 5555;

/** Addresses at the beginning of the management network that are kept for controllers. */
const reserved = 64;

/** What the amphora provider adds to Octavia. */
export function amphoraProvider(amphora: Amphora, args: OctaviaSurroundings) {
  const { region, replicas, workers = 1 } = args;
  const { subnet, flavor, valkeyImage } = amphora;
  const jobboard = valkey("octavia", "jobs", { ...args, valkeyImage, hostClients: true });
  const controllers = Array.from({ length: replicas.min }, (_, number) => addressAt(subnet, 1 + number));
  // Flavors do not change: another size is another one.
  const flavorId = `${name}-${flavor.vcpus}-${flavor.ram}-${flavor.disk}`;
  const resources = {
    name,
    subnet,
    pool: { start: addressAt(subnet, reserved), end: addressAt(subnet, -2) },
    controllers,
    flavor: { id: flavorId, ...flavor },
  };
  const env: EnvValues[] = [
    {
      name: environmentName("certificates", "server_certs_key_passphrase"),
      secret: amphoraSecret,
      key: "passphrase",
    },
    { name: environmentName("task_flow", "jobboard_backend_password"), ...jobboard.password },
  ];
  const internal = { region_name: region, endpoint_type: "internalURL" };
  return {
    /** For Octavia's other programs. */
    env,
    databases: {
      octavia_persistence: {
        group: "task_flow",
        option: "persistence_connection",
        dialect: "mysql+pymysql",
        pool: "database",
      },
    },
    workloads: { controller: controller(amphora, region, env), ...jobboard.workloads },
    migrations: { "persistence-sync": [`${environment}/bin/octavia-db-manage`, "upgrade_persistence"] },
    jobs: { certificates: renewCertificates, resources: createResources(amphora, region) },
    cronJobs: { "certificates-renew": { ...renewCertificates, schedule: "35 3 * * *" } },
    secrets: { amphora: "filled", ...jobboard.secrets },
    texts: { [resourcesFile]: `${JSON.stringify(resources, undefined, 2)}\n` },
    calls: ["nova", "glance", "barbican"],
    peers: jobboard.peers,
    config: config("octavia", {
      "octavia.conf": {
        oslo_messaging: { topic: "octavia_prov" },
        controller_worker: {
          workers,
          amp_flavor_id: flavorId,
          amp_image_tag: name,
          client_ca: `${certificates}/client-ca.crt`,
          loadbalancer_topology: replicas.min > 1 ? "ACTIVE_STANDBY" : "SINGLE",
        },
        certificates: {
          ...internal,
          ca_certificate: `${certificates}/server-ca.crt`,
          ca_private_key: `${certificates}/server-ca.key`,
        },
        haproxy_amphora: {
          client_cert: `${certificates}/client.pem`,
          server_ca: `${certificates}/server-ca.crt`,
        },
        health_manager: {
          bind_port: heartbeatPort,
          controller_ip_port_list: controllers.map((address) => `${address}:${heartbeatPort}`),
          // Processes, despite their names; by default one for each processor of the node.
          health_update_threads: workers,
          stats_update_threads: 1,
        },
        // Another controller finishes what a lost one has begun.
        task_flow: {
          jobboard_enabled: true,
          jobboard_backend_hosts: jobboard.hosts,
          jobboard_backend_port: jobboard.port,
          ...(jobboard.primary ? { jobboard_redis_sentinel: jobboard.primary } : {}),
          // The only way to the client's other options. Without this one it waits for a lost node for good.
          jobboard_redis_backend_ssl_options: { socket_timeout: "5" },
        },
        nova: { ...internal, enable_anti_affinity: true, anti_affinity_policy: "soft-anti-affinity" },
        glance: internal,
      },
    }),
  } satisfies Partial<ServiceDescription<Config<"octavia">>> & Pick<Pod, "env">;
}

/** Makes and configures amphorae, and replaces those whose heartbeat stops. */
function controller({ nodes }: Amphora, region: string, env: EnvValues[]): Workload {
  const folder = "/etc/octavia.conf.d";
  return consumer([`${environment}/bin/octavia-worker`], {
    nodes: { labels: nodes, onePerNode: true },
    host: { network: true },
    init: {
      // This container alone has powers on the node, and ends before the controller starts.
      port: {
        command: pythonCommand("amphora_port.py", configFile, region, name, `${folder}/port.conf`),
        privileges: { user: 0, capabilities: ["NET_ADMIN"] },
        volumes: {
          openvswitch: { path: openvswitchFolder, host: openvswitchFolder },
        },
      },
    },
    beside: { "health-manager": [`${environment}/bin/octavia-health-manager`] },
    env: [
      ...env,
      ...greenPool("database"),
      {
        name: environmentName("health_manager", "heartbeat_key"),
        secret: amphoraSecret,
        key: "heartbeat-key",
      },
      { name: "POD", field: "metadata.name" },
      { name: "NODE_NAME", field: "spec.nodeName" },
    ],
    volumes: { amphora: { path: certificates, secret: amphoraSecret }, port: { path: folder } },
    dependsOn: ["StatefulSet/store"],
  });
}

const renewCertificates: Pod = {
  command: pythonCommand("amphora_certificates.py", amphoraSecret),
  rules: keysRules(amphoraSecret),
  accounts: false,
  files: [],
};

function createResources({ image }: Amphora, region: string): Pod {
  const disk = "/var/lib/octavia/disk.qcow2";
  return {
    init: { disk: { image, command: ["cp", "/disk.qcow2", disk] } },
    command: pythonCommand("amphora_resources.py", configFile, region, `/etc/octavia/${resourcesFile}`, disk),
    databases: [],
    dependsOn: ["Job/register"],
  };
}
