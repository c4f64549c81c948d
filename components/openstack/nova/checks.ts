import { hasLabels } from "../../../lib/kube/scheduling";
import { type Check, defineCheck, type Finding } from "../../live/check";
import type { Facts } from "../../live/facts";
import { defineNodeCheck, deselected, refusal, type Update, usageIn } from "../../service/node-usage";
import { fileBackends } from "../cinder/backends";
import { instanceDiskFindings } from "./instance-disks";
import { changedBackends, countInstances } from "./node-backends";
import { computeLabels, type NovaSpec } from "./settings";

/** What an instance needs on its node -> the DaemonSets of which one provides it. */
export const agents: Record<string, RegExp> = {
  "nova-compute": /^nova-compute(-|$)/,
  libvirt: /^nova-libvirt$/,
  "Open vSwitch": /^ovn-vswitchd$/,
  "Open vSwitch's database": /^ovn-ovsdb$/,
  "ovn-controller": /^ovn-(controller|gateway)$/,
  "the metadata agent": /^neutron-metadata-agent$/,
};

async function strandedInstances(update: Update): Promise<Finding[]> {
  const losses = Object.entries(agents).map(([agent, names]) => ({
    agent,
    nodes: deselected(update, ({ kind, metadata }) => kind === "DaemonSet" && names.test(metadata.name)),
  }));
  const affected = [...new Set(losses.flatMap(({ nodes }) => nodes))];
  if (affected.length === 0) return [];
  const usage = await usageIn(update, "nova-conductor", countInstances);
  const occupied = new Set(affected.filter(({ metadata }) => usage(metadata.name)));
  if (occupied.size === 0) return [];
  const lost = losses.filter(({ nodes }) => nodes.some((node) => occupied.has(node)));
  const count = usage(...affected.map(({ metadata }) => metadata.name));
  return [
    refusal(
      `the update removes ${lost.map(({ agent }) => agent).join(", ")} from nodes with instances (${count})`,
      [...occupied],
      "give these nodes the new labels, correct the labels, tolerations or compute driver in the settings, " +
        "or run `genestack node drain NODE` first",
    ),
  ];
}

/** Volumes of type files are on one node: pods of nova-compute on others would wait for them for ever. */
function withoutVolumes({ nodes }: Pick<Facts, "nodes">, { settings, footprint }: NovaSpec): Finding[] {
  const { services, cinder, nova } = settings;
  const { driver } = nova.compute ?? footprint.compute;
  const [backend] = fileBackends(cinder.backends ?? footprint.volumes);
  if (driver === "fake" || !backend || !services.includes("cinder")) return [];
  const labels = computeLabels({ settings, footprint });
  const hosts = nodes.filter((node) => hasLabels(node, labels));
  if (hosts.length < 2) return [];
  return [
    {
      what: `there are ${hosts.length} compute nodes, but the volumes of genestack:cinder.backends.${backend} are files on one node`,
      remedy:
        "set genestack:nova: { compute: { driver: fake } }, which runs no real instances; " +
        "or select the node that has the volumes: { driver: libvirt, virtType: auto, nodes: { kubernetes.io/hostname: NODE } }",
      blocks: "every update",
    },
  ];
}

export const checks: Check<NovaSpec>[] = [
  defineCheck({
    id: "file-volumes",
    ensures: "Volumes in files have only one compute node",
    needs: ["nodes"],
    run: withoutVolumes,
  }),
  defineCheck({
    id: "instance-disks",
    ensures: "Instance disks do not move between Ceph and the nodes",
    guardsData: true,
    needs: ["daemonSets", "kubectl"],
    run: ({ daemonSets, kubectl }, spec: NovaSpec) => instanceDiskFindings(spec, daemonSets, kubectl),
  }),
  defineNodeCheck("stranded-instances", "Nodes with instances keep their agents", strandedInstances),
  defineNodeCheck(
    "node-backends",
    "Nodes with instances keep their datapath and disk backend",
    changedBackends,
  ),
];
