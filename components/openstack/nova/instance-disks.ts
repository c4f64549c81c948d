import { messageOf } from "../../../lib/error";
import type { Kubectl } from "../../../lib/kube/client";
import type { KubeObject } from "../../../lib/kube/objects";
import type { Finding } from "../../live/check";
import { poolFor } from "../../service/ceph-settings";
import { queryIn } from "../../service/query";
import { poolVariable } from "./ceph";
import { type NovaSpec, runsLibvirt } from "./settings";

/** The instances that have a root, ephemeral or swap disk outside Cinder. Offloaded ones have no host. */
export const localDisks = `instances i JOIN block_device_mapping b ON b.instance_uuid = i.uuid
  WHERE i.deleted = 0 AND i.host IS NOT NULL AND b.deleted = 0 AND b.destination_type = 'local'`;

export const isRolling = ({ status }: KubeObject): boolean =>
  (status?.updatedNumberScheduled ?? 0) < status?.currentNumberScheduled;

const location = (pool?: string): string => (pool ? `the Ceph pool ${pool}` : "the compute nodes");

/** Nova does not move disks when their backend changes. The next hard reboot would recreate them from the image. */
export async function instanceDiskFindings(
  spec: NovaSpec,
  daemonSets: KubeObject[],
  kubectl: Kubectl,
): Promise<Finding[]> {
  const [compute, libvirt] = ["nova-compute", "nova-libvirt"].map((name) =>
    daemonSets.find(({ metadata }) => metadata.name === name),
  );
  // During a rollout, the template does not say where disks are. node-backends.ts then reads the pods.
  if (!compute || isRolling(compute) || !libvirt || !runsLibvirt(spec)) return [];
  const containers: { env?: { name: string; value?: string }[] }[] = compute.spec.template.spec.containers;
  const from = containers.flatMap(({ env = [] }) => env).find(({ name }) => name === poolVariable)?.value;
  const to = poolFor("instances", spec.settings)?.pool;
  if (from === to) return [];
  const consequence = await lostDisks(kubectl);
  if (!consequence) return [];
  const keep = from ? `pool: ${from}` : "enabled: false";
  return [
    {
      what: `instance disks would change from ${location(from)} to ${location(to)}, and ${consequence}`,
      remedy: `set genestack:ceph.instances.${keep}, or shelve the instances first; see docs/configure/ceph.md#add-ceph-to-a-running-cloud`,
      blocks: "every update",
    },
  ];
}

async function lostDisks(kubectl: Kubectl): Promise<string | undefined> {
  try {
    const sql = `SELECT DISTINCT i.uuid FROM ${localDisks}`;
    const instances = (await queryIn(kubectl, "statefulset/nova-conductor", "conductor", sql)).flat();
    if (instances.length === 0) return undefined;
    const more = instances.length > 5 ? ` and ${instances.length - 5} more` : "";
    return `these instances would lose theirs: ${instances.slice(0, 5).join(", ")}${more}`;
  } catch (error) {
    return `nova-conductor cannot list the instances that would lose theirs (${messageOf(error).split("\n")[0]})`;
  }
}
