import { messageOf, UserError } from "../../lib/error";
import { componentOf, type Pod } from "../../lib/kube/objects";
import { attachmentConflicts, type Conflict } from "./conflicts";
import { exec, listPods, mountPath, podsOf, refuseRunningRestore, runningPod, runScript } from "./pods";

type Kind = "instance" | "volume" | "image";

export interface Orphan {
  kind: Kind;
  id: string;
  location: string;
  /** Why it must not be removed. */
  keep?: string;
  remove: () => Promise<unknown>;
}

export interface Findings {
  /** Instances come first, so that they are removed before their volumes. */
  orphans: Orphan[];
  /** Each with the reason. */
  notInspected: string[];
  conflicts: Conflict[];
  /** Those of `notInspected` that may hide conflicts. */
  notCompared: string[];
}

/** Times are seconds since the epoch. */
interface Domain {
  id: string;
  name: string;
  /** Null if no Nova on this node created it. */
  created: number | null;
  busy: boolean;
  /** All UUIDs in its XML, which include those of its volumes. */
  references: string[];
  volumes: string[];
  pod: Pod;
}

/** records.py */
interface Records {
  ids: Set<string>;
  /** Instance -> its node. Null if it is shelved, or not scheduled yet. */
  hosts: Record<string, string | null>;
  /** A shelved instance's image, or a migrated volume's file -> that instance or volume. */
  owners: Record<string, string>;
  /** Volume -> the instances of its attachments. */
  attachments: Record<string, string[]>;
  created: number;
}

const predates = "older than this cloud's database";
const noComputePod = "it has no nova-compute pod";
const external = "other clouds may share this storage";

/**
 * Reads each store before its database. Services write the record before the data, so whatever is being created has a record by
 * then.
 */
export async function findOrphans(): Promise<Findings> {
  const pods = await listPods();
  checkCloud(pods);
  const notInspected: string[] = [];
  const inspect = <Item>(what: string, list: () => Promise<Item[]>): Promise<Item[]> =>
    list().catch((error: unknown) => {
      notInspected.push(`${what}: ${messageOf(error)}`);
      return [];
    });

  const domains: Domain[] = [];
  const agents = podsOf(pods, "nova", /^(compute|libvirt)/);
  const onNodes = agents.filter((pod) => mountPath(pod, "libvirt-run"));
  for (const node of new Set(onNodes.map(({ spec }) => spec.nodeName)))
    domains.push(...(await inspect(`node ${node}`, () => listDomains(onNodes, node))));
  const hasNova = podsOf(pods, "nova", /./).length > 0;
  const [nova] = hasNova
    ? await inspect("instances", async () => [
        await readRecords(runningPod(pods, "nova", "conductor"), "instance"),
      ])
    : [];
  if (nova) notInspected.push(...nodesWithout(agents, nova).map((node) => `node ${node}: ${noComputePod}`));
  const hasAllNodes = notInspected.length === 0;
  const instances = nova ? orphanedInstances(nova, domains) : [];
  const remaining = domains.filter(({ id }) => !instances.some((one) => one.id === id && !one.keep));

  const conflicts = instances
    .filter(({ id }) => nova?.ids.has(id))
    .map(({ id, location }): Conflict => ({ kind: "instance", id, why: `it runs as ${location}` }));
  if (domains.some(({ volumes }) => volumes.length > 0) && podsOf(pods, "cinder", /^api$/).length > 0)
    conflicts.push(
      ...(await inspect("attachments", async () => {
        const { attachments } = await readRecords(runningPod(pods, "cinder", "api"), "volume");
        return attachmentConflicts(domains, attachments);
      })),
    );
  const notCompared = [...notInspected];

  const volumes: Orphan[] = [];
  for (const pod of podsOf(pods, "cinder", /^volume-(?!types$)/)) {
    const backend = componentOf(pod)!.slice("volume-".length);
    volumes.push(...(await inspect(`Cinder backend ${backend}`, () => orphanedVolumes(pod, backend))));
  }
  for (const volume of volumes) {
    const user = remaining.find(({ references }) => references.includes(volume.id));
    if (user) volume.keep = `attached to instance ${user.id}`;
    else if (!hasAllNodes) volume.keep ??= "may be attached on a node that was not inspected";
  }

  const images =
    podsOf(pods, "glance", /^api$/).length > 0
      ? await inspect("Glance", () => orphanedImages(runningPod(pods, "glance", "api"), notInspected))
      : [];
  for (const image of images)
    if (nova?.owners[image.id]) image.keep = `the disk of shelved instance ${nova.owners[image.id]}`;
    else if (hasNova && !nova) image.keep ??= "may be the disk of a shelved instance";
  return { orphans: [...instances, ...volumes, ...images], notInspected, conflicts, notCompared };
}

function checkCloud(pods: Pod[]): void {
  if (podsOf(pods, "keystone", /^api$/).length === 0)
    throw new UserError("No cloud was found in namespace openstack", {
      remedy: "point KUBECONFIG at the cloud's cluster",
    });
  refuseRunningRestore(pods);
}

/** Instances keep running on a node that has lost its label, and with it its pods. */
function nodesWithout(agents: Pod[], { hosts }: Records): string[] {
  const nodes = new Set(agents.map(({ spec }) => spec.nodeName));
  return [...new Set(Object.values(hosts))].flatMap((host) =>
    host && !nodes.has(host) && !host.startsWith("nova-compute-ironic-") ? host : [],
  );
}

async function listDomains(pods: Pod[], node: string | undefined): Promise<Domain[]> {
  const pod = podsOf(pods, "nova", /^compute/).find(({ spec }) => spec.nodeName === node);
  if (!pod) throw new UserError(noComputePod);
  const domains = JSON.parse(await runScript(pod, "domains.py", "list")) as Omit<Domain, "pod">[];
  return domains.map((domain) => ({ ...domain, pod }));
}

async function readRecords(pod: Pod, kind: Kind): Promise<Records> {
  const output = await runScript(pod, "records.py", kind);
  const { ids, ...rest } = JSON.parse(output) as Omit<Records, "ids"> & { ids: string[] };
  // Glance accepts IDs in upper case from users.
  return { ids: new Set(ids.map((id) => id.toLowerCase())), ...rest };
}

function orphanedInstances(records: Records, domains: Domain[]): Orphan[] {
  const isMigrating = ({ id, busy }: Domain): boolean =>
    busy || domains.filter((other) => other.id === id).length > 1;
  const hasMoved = (domain: Domain): boolean =>
    domain.id in records.hosts &&
    records.hosts[domain.id] !== domain.pod.spec.nodeName &&
    !isMigrating(domain);
  const whyKeep = (domain: Domain): string | undefined => {
    const { id, created } = domain;
    if (records.ids.has(id))
      return `Nova has it on ${records.hosts[id] ?? "no node"}; see docs/recover/orphans.md#moved-instances`;
    if (created === null) return "not created by this cloud's Nova";
    if (created < records.created) return predates;
    return isMigrating(domain) ? "a migration or another job is in progress" : undefined;
  };
  return domains
    .filter((domain) => !records.ids.has(domain.id) || hasMoved(domain))
    .map((domain) => ({
      kind: "instance",
      id: domain.id,
      location: `${domain.name} on node ${domain.pod.spec.nodeName}`,
      keep: whyKeep(domain),
      remove: () => runScript(domain.pod, "domains.py", "remove", domain.id),
    }));
}

async function orphanedVolumes(pod: Pod, backend: string): Promise<Orphan[]> {
  const directory = mountPath(pod, `volumes-${backend}`);
  if (!directory) throw new UserError(external);
  return orphanedFiles(pod, "volume", directory, `backend ${backend}`);
}

async function orphanedImages(pod: Pod, notInspected: string[]): Promise<Orphan[]> {
  const configuration = await exec(pod, ["cat", "/etc/glance/glance-api.conf"]);
  const [, stores = ""] = /^enabled_backends = (.*)$/m.exec(configuration) ?? [];
  for (const store of stores.split(",").filter((store) => !store.endsWith(":file")))
    notInspected.push(`Glance store ${store.split(":")[0]}: ${external}`);
  const volume = mountPath(pod, "images");
  return volume ? orphanedFiles(pod, "image", `${volume}/images`, "file store") : [];
}

async function orphanedFiles(pod: Pod, kind: Kind, directory: string, location: string): Promise<Orphan[]> {
  const files = (...args: string[]) =>
    runScript(pod, "files.py", directory, kind === "volume" ? "volume-" : "", ...args);
  const stored = JSON.parse(await files("list")) as { id: string; modified: number }[];
  const records = await readRecords(pod, kind);
  const whyKeep = (id: string, modified: number): string | undefined => {
    if (records.owners[id])
      return `the data of ${kind} ${records.owners[id]}, which has moved since the backup`;
    return modified < records.created ? predates : undefined;
  };
  return stored
    .filter(({ id }) => !records.ids.has(id))
    .map(({ id, modified }) => ({
      kind,
      id,
      location,
      keep: whyKeep(id, modified),
      remove: () => files("remove", id),
    }));
}
