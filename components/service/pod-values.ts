import { wrappersOf } from "../../releases/advisories";
import { policyFile } from "../../releases/catalogue/policies";
import { audited } from "./audit";
import { awaitConnections } from "./await-connections";
import { type Configuration, environmentName } from "./configuration";
import { mainWorkload, type Pod, type ServiceDescription, type Workload } from "./description";
import { hostCacheEnvironment } from "./host-network";
import { limitsEnvironment } from "./limits";
import { noClients, portBehindProxy, PROGRAMS, python, pythonCommand, withImports } from "./program";
import { readReplicaEnvironment } from "./read-replicas";
import { sharedEnvironment, shutdownTimeout } from "./shared-config";
import type { Surroundings } from "./surroundings";
import type { EnvValues, PodValues, ServiceValues, VolumeValues, WorkloadValues } from "./values";

/** What the pods of a Job, CronJob or workload see and may; `further` are commands that run beside their own. */
export function podValues(
  {
    command,
    init,
    rules,
    clusterRules,
    dependsOn,
    image,
    host,
    privileges,
    env = [],
    volumes = {},
    ...part
  }: Pod,
  description: ServiceDescription,
  around: Surroundings,
  config: Configuration,
  further: string[][] = [],
): PodValues {
  const { name, texts = {}, overlays, programFiles } = description;
  const special = { ...overlays, ...programFiles };
  const all = Object.keys({ ...config, ...texts }).filter((file) => !(file in special));
  const { files = all, databases, accounts = true, enforces = [] } = part;
  const keystone = part.usesKeystone === false ? undefined : around.keystone;
  const changed = Object.keys(around.policies ?? {});
  const hasPolicies =
    enforces === "all" ? changed.length > 0 : enforces.some((rule) => changed.includes(rule));
  const read = [...files, ...(hasPolicies ? [policyFile] : [])];
  const configurations = files.map((file) => config[file] ?? {});
  const state = `/var/lib/${name}`;
  const commands = [command, ...Object.values(init ?? {}).map((container) => container.command), ...further];
  return {
    command,
    ...{ init, rules, clusterRules, dependsOn, image, host, privileges },
    env: [
      ...(accounts ? sharedEnvironment(description, { ...around, keystone }, databases) : []),
      ...(hasPolicies ? [policyVariable] : []),
      ...env,
      ...hostCacheEnvironment({ host }, configurations, around.cache),
    ],
    volumes: {
      ...(read.length > 0 ? { config: { path: `/etc/${name}`, files: read } } : {}),
      ...(Object.values(volumes).some(({ path }) => path === state) ? {} : { state: { path: state } }),
      ...volumes,
      ...programs(commands, wrappersOf(name, around.release), volumes.programs?.files),
    },
  };
}

/** The volumes of all pods and their init containers, each with the component that mounts it. */
export function volumesOf({
  workloads,
  jobs,
  cronJobs,
}: Pick<ServiceValues, "workloads" | "jobs" | "cronJobs">): [string, VolumeValues][] {
  const sidecars = Object.values(workloads).flatMap((workload) => Object.entries(workload.sidecars ?? {}));
  const pods: [string, Pick<PodValues, "volumes" | "init">][] = [
    ...[workloads, jobs, cronJobs].flatMap((some) => Object.entries(some ?? {})),
    ...sidecars,
  ];
  return pods.flatMap(([component, pod]) =>
    [pod, ...Object.values(pod.init ?? {})]
      .flatMap(({ volumes = {} }) => Object.values(volumes))
      .map((volume): [string, VolumeValues] => [component, volume]),
  );
}

/** Placement 2024.1 would look for policy.json. */
const policyVariable: EnvValues = { name: environmentName("oslo_policy", "policy_file"), value: policyFile };

/**
 * The volume with the programs that are named in commands or besides, and what they import of each other.
 *
 * @param wrappers the scripts that close the service's advisories, for a pod whose programs load them
 */
function programs(
  commands: string[][],
  wrappers: string[],
  others: string[] = [],
): Record<string, VolumeValues> {
  const words = commands
    .flat()
    .map((word) => word.replace(/^--wsgi-file=/, ""))
    .filter((word) => word.startsWith(`${PROGRAMS}/`));
  const named = withImports([...others, ...words.map((word) => word.slice(PROGRAMS.length + 1))]);
  const files = named.includes("advisories.py") ? withImports([...named, ...wrappers]) : named;
  return files.length > 0 ? { programs: { path: PROGRAMS, files } } : {};
}

/** The same of a workload, with how it serves and how often it runs. */
export function workloadValues(
  name: string,
  description: ServiceDescription,
  around: Surroundings,
  config: Configuration,
): WorkloadValues {
  const api = description.catalog.find((entry) => entry.workload === name);
  let workload = description.workloads[name]!;
  if (api && around.keystone && around.audit) workload = audited(workload, description.name, api.type);
  if (workload.shutdownSeconds)
    workload = withLongShutdown(workload, workload.shutdownSeconds, around.queue!.port);
  const exposure = name === mainWorkload(description) ? around : around.exposed?.[name];
  const queue = workload.consumer && connectedTo(around.queue!.host, around.queue!.port);
  const checks = workload.checks ?? queue;
  const proxy = proxyOf(workload, around);
  const command = workload.command(around.workers, proxy?.port);
  const { kind, port, health, healthHost, nodes, strategy, maxUnavailable, gracePeriod, beside, sidecars } =
    workload;
  const { minReadySeconds, datagrams, clients, ownAddresses } = workload;
  const { gateway } = exposure ?? {};
  const leave = workload.leave ?? (proxy && noClients(port!));
  const alive = workload.portOption && health ? answers(proxy?.port ?? port!, health, around) : undefined;
  const further = [
    ...(checks ? [checks.ready, checks.alive] : []),
    ...(leave ? [leave] : []),
    ...(alive ? [alive] : []),
    ...(proxy ? [proxyFiles, noClients(port!), proxy.certificate ? [proxyProgram] : []] : []),
    ...Object.values(beside ?? {}),
  ];
  const limits = workload.accounts === false ? [] : limitsEnvironment(description);
  const readers = readReplicaEnvironment(
    workload,
    description,
    around,
    config[Object.keys(description.config)[0]!] ?? {},
  );
  const env = [...(workload.env ?? []), ...portVariable(workload, proxy), ...limits, ...readers];
  const enforces = api ? "all" : undefined;
  const pod = podValues({ enforces, ...workload, command, env }, description, around, config, further);
  const { database } = around;
  const awaited = workload.awaitsDatabase && database ? [`${database.host}:${database.port}`] : [];
  return {
    ...awaitConnections(pod, awaited, around.image),
    ...{ kind, port, health, healthHost, checks, nodes, strategy, maxUnavailable, gracePeriod, leave },
    ...{ minReadySeconds, datagrams, clients, ownAddresses, public: workload.public },
    ...{ proxy, alive, peerPort: workload.peerPort },
    ...{ beside, sidecars },
    shareProcessNamespace: workload.shareProcessNamespace,
    ...(workload.stateless || workload.accounts === false ? {} : { stateful: true, restore: around.restore }),
    nodePort: exposure?.nodePort,
    route: gateway && {
      ...{ host: new URL(exposure!.publicUrl).hostname, gateway },
      trust: around.internalTls?.trust.services,
    },
    replicas: kind === "DaemonSet" ? undefined : replicasOf(workload, around),
  };
}

const withLongShutdown = (workload: Workload, seconds: number, queuePort: number): Workload => ({
  ...workload,
  gracePeriod: seconds + 15,
  env: [...(workload.env ?? []), shutdownTimeout(seconds)],
  leave: pythonCommand("stop_disconnected.py", `${queuePort}`),
});

const proxyFiles = [`${PROGRAMS}/proxy.cfg`, `${PROGRAMS}/proxy.lua`];
const proxyProgram = `${PROGRAMS}/proxy.sh`;

/** Of a program that does not say how many it works on at a time: as many as the proxy takes. */
const manyRequests = 500;

/** The proxy that has the workload's port instead of the program. */
function proxyOf(
  { port, requests, uploads, http }: Workload,
  { proxyImage, workers, internalTls }: Surroundings,
): WorkloadValues["proxy"] {
  if (!proxyImage || !port || http === false || !(requests || internalTls)) return undefined;
  const concurrent = requests?.(workers) ?? manyRequests;
  // Without threads, the reserve would idle a whole process.
  const hasThreads = requests !== undefined && requests(1) > 1;
  return {
    port: portBehindProxy(port),
    ...(hasThreads ? { requests: concurrent - 1, reserve: true } : { requests: concurrent }),
    ...(uploads ? { uploads: { condition: uploads, requests: Math.ceil(concurrent / 2) } } : {}),
    ...(internalTls ? { certificate: internalTls.certificate } : {}),
  };
}

/** Over the port of the configuration file. */
function portVariable({ portOption }: Workload, proxy: WorkloadValues["proxy"]): EnvValues[] {
  if (!portOption || !proxy) return [];
  return [{ name: environmentName("DEFAULT", portOption), value: `${proxy.port}` }];
}

/** A program that serves several requests at a time has no master that would replace a process that hangs. */
function answers(port: number, path: string, { database }: Surroundings): string[] | undefined {
  if (!database) return undefined;
  return [python, "-IS", `${PROGRAMS}/answers.py`, ...[`${port}`, path, database.host, `${database.port}`]];
}

/** It has a connection to a server; a restart helps where it has none although the server answers. */
export function connectedTo(host: string, port: number): NonNullable<WorkloadValues["checks"]> {
  const check = (question: string) => [
    python,
    // Without the packages, whose search takes longer than the check.
    "-IS",
    `${PROGRAMS}/connected.py`,
    ...[question, host, `${port}`],
  ];
  return { ready: check("ready"), alive: check("alive") };
}

function replicasOf({ scales = true }: Workload, { replicas }: Surroundings): WorkloadValues["replicas"] {
  if (scales === "by hand") return replicas.min;
  if (typeof scales === "number") return scales;
  return scales ? replicas : 1;
}
