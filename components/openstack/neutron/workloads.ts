import { environmentName } from "../../service/configuration";
import { type Pod, type Workload, wsgi } from "../../service/description";
import { nodeIdentity, withNodeCertificate } from "../../service/node-ca";
import { connectedTo } from "../../service/pod-values";
import { environment, noClients, PROGRAMS, programs, pythonCommand } from "../../service/program";
import { agentNodes } from "../ovn/agent-nodes";
import { ovnClient, withOvnAddresses } from "../ovn/ovn-client";
import { identityVolume, openvswitchFolder, ovnIdentity, ovnPorts } from "../ovn/access";
import { atRbacPort, rbacPort } from "../ovn/rbac";
import { requestsPerWorker } from "./config";
import { endpoints } from "./definition";
import type { NeutronSurroundings } from "./index";

const files = ["neutron.conf", "ml2_conf.ini"];
const withFiles = files.map((file) => `--config-file=/etc/neutron/${file}`);

const launchers = {
  server: pythonCommand("auth_middleware.py", `${PROGRAMS}/neutron_server.py`),
  agent: pythonCommand("metadata_agent.py"),
  maintenance: pythonCommand("ovn_maintenance.py"),
  sync: [
    ...pythonCommand("ovn_lock.py", ovnIdentity.file),
    ...pythonCommand("ovn_drop_group.py", ovnIdentity.file),
  ],
};

/**
 * The API and what works in the background. No agent of Neutron's speaks to it over the queue, as OVN's controllers take
 * its place: it has no work of a queue in hand, and scales as other APIs do.
 */
export function neutronWorkloads(args: NeutronSurroundings): Record<string, Workload> {
  const common = { files, ...ovnClient(args.ovn) };
  const port = { port: endpoints.api.port, health: "/healthcheck" };
  const leave = pythonCommand("hash_ring.py", ...noClients(endpoints.api.port));
  if (args.release < "2025.1")
    return {
      // Not uwsgi, which Neutron's OVN only works under since 2025.1 (https://launchpad.net/bugs/1912359). It has a process
      // for each worker of the API, and two for what is done periodically and what keeps OVN as the database says.
      api: {
        ...common,
        ...port,
        leave,
        portOption: "bind_port",
        requests: (workers) => workers * requestsPerWorker,
        command: () =>
          withOvnAddresses(...launchers.server, `${environment}/bin/neutron-server`, ...withFiles),
      },
    };
  const application = args.release < "2026.2" ? "neutron_api:from_factory" : "neutron_api:from_module";
  const api = wsgi(application, {
    ...common,
    ...port,
    leave,
    ...(args.release >= "2026.1" && { threads: requestsPerWorker, loadPolicies: "neutron.policy:init" }),
    volumes: { ...common.volumes, programs: programs("neutron_api.py") },
    // Each worker registers in the table ovn_hash_ring.
    stateless: false,
    replicaReads: { neutron: "all" },
    env: [...common.env, { name: "OS_NEUTRON_CONFIG_FILES", value: files.join(";") }],
  });
  // By it the workers tell their entries in the table ovn_hash_ring from those of the pod's former processes. uwsgi itself
  // says it in files only.
  const started = ["sh", "-c", 'exec "$@" "--set=start-time=$(date +%s)"', "sh"];
  return {
    api: { ...api, command: (...args) => withOvnAddresses(...started, ...api.command(...args)) },
    periodic: {
      ...common,
      command: () => withOvnAddresses(`${environment}/bin/neutron-periodic-workers`, ...withFiles),
      scales: false,
      checks: connectedTo(args.database.host, args.database.port),
    },
    // One of them works, which holds a lock in OVN's database.
    maintenance: {
      ...common,
      command: () =>
        withOvnAddresses(
          ...launchers.maintenance,
          `${environment}/bin/neutron-ovn-maintenance-worker`,
          ...withFiles,
        ),
      scales: "by hand",
      checks: connectedTo(hostOf(args.ovn.northbound), ovnPorts.nb.clients),
    },
  };
}

/** From 2026.2, the sync would also run the plugin of ovn-octavia-provider, which fails outside Octavia's pods. */
const onlyOwnPlugins = [
  "sh",
  "-ec",
  'for db in nb sb; do "$@" "--sync_plugin=neutron_${db}_sync"; done',
  "sh",
];

const syncCommand = (release: string): string[] => [
  ...launchers.sync,
  ...(release < "2026.2" ? [] : onlyOwnPlugins),
  `${environment}/bin/neutron-ovn-db-sync-util`,
  ...withFiles,
];

/** A pod whose script decides whether to run the sync in repair mode. */
const syncPod = (args: NeutronSurroundings, script: string, ...words: string[]): Pod => ({
  command: withOvnAddresses(
    ...pythonCommand(script, ovnIdentity.file, ...words),
    ...syncCommand(args.release),
  ),
  files,
  ...ovnClient(args.ovn),
  env: [...ovnClient(args.ovn).env, { name: environmentName("ovn", "neutron_sync_mode"), value: "repair" }],
});

/** Makes OVN's networks those of Neutron's database, once for each restore. */
export const ovnSync = (args: NeutronSurroundings, restore: string): Pod =>
  syncPod(args, "ovn_sync.py", restore);

/** Brings back networks that OVN has lost, which nobody else would notice. */
export const ovnRepair = (args: NeutronSurroundings): Pod & { schedule: string } => ({
  ...syncPod(args, "ovn_repair.py"),
  schedule: "2-59/5 * * * *",
  dependsOn: ["Deployment/api"],
});

/** The name of the first server. */
const hostOf = (servers: string) => servers.split(":")[1]!;

/**
 * Asks Nova for the metadata of the node's instances, for which it has a network namespace per network. It has none of
 * Neutron's credentials.
 */
export function metadataAgent(
  args: NeutronSurroundings,
  { name, key }: { name: string; key: string },
): Workload {
  const file = "neutron_ovn_metadata_agent.ini";
  const { nodeCertificates, southbound } = args.ovn;
  const shared = ovnIdentity.file;
  const ovsdb = nodeCertificates
    ? {
        connection: atRbacPort(southbound),
        private_key: nodeIdentity.key,
        certificate: nodeIdentity.certificate,
        ca_cert: nodeIdentity.ca,
      }
    : { connection: southbound, private_key: shared, certificate: shared, ca_cert: shared };
  const agent: Workload = {
    kind: "DaemonSet",
    command: () =>
      withOvnAddresses(
        ...(args.release < "2025.2" ? launchers.agent : []),
        `${environment}/bin/neutron-ovn-metadata-agent`,
        `--config-file=/etc/neutron/${file}`,
      ),
    files: [file],
    accounts: false,
    env: [
      ...Object.entries(ovsdb).map(([option, value]) => ({
        name: environmentName("ovn", `ovn_sb_${option}`),
        value,
      })),
      { name: environmentName("DEFAULT", "metadata_proxy_shared_secret"), secret: name, key },
      // As it is root already: a prefix of commands that does nothing, for without one it would be sudo.
      { name: environmentName("agent", "root_helper"), value: "env" },
    ],
    nodes: agentNodes(args),
    host: { network: true },
    // As PID 1, it would ignore SIGTERM, and keep a zombie HAProxy for each network that leaves the node.
    shareProcessNamespace: true,
    // Namespaces outlive the pod that made them: Kubernetes lets only privileged containers share mounts with the node.
    privileges: { user: 0, privileged: true },
    checks: connectedTo(hostOf(southbound), nodeCertificates ? rbacPort : ovnPorts.sb.clients),
    volumes: {
      ...(nodeCertificates ? {} : { ovn: identityVolume }),
      openvswitch: { path: openvswitchFolder, host: openvswitchFolder },
      namespaces: { path: "/run/netns", host: "/run/netns", propagation: "Bidirectional" },
    },
  };
  return nodeCertificates ? withNodeCertificate(agent, { service: "ovn", namespace: args.namespace }) : agent;
}
