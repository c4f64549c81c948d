import { isDeepStrictEqual } from "node:util";
import { UserError } from "../lib/error";
import type { Network } from "../components/openstack/ovn/network";
import { usualNodes } from "../components/openstack/nova/compute";
import { computeOf, type Footprint } from "./footprints";
import type { Settings } from "./schema";

type Labels = Record<string, string>;

/** Labels of the compute nodes. */
export function computeLabels(settings: Settings, footprint: Footprint): Labels {
  const { nodes, driver } = computeOf(settings, footprint);
  return nodes ?? usualNodes[driver];
}

/**
 * The nodes that run OVN's agents. Instances need them too, so with genestack:nodes they also run on the compute nodes;
 * without it, compute nodes must carry the network labels themselves.
 */
export function networkNodes(
  settings: Settings,
  footprint: Footprint,
): Pick<Network, "nodes" | "computeNodes"> {
  const { network, compute } = settings.nodes;
  const nodes = network.labels ?? settings.neutron.nodes ?? footprint.network.nodes;
  const hasRoles = settings.services.includes("nova") && (network.labels ?? compute.labels) !== undefined;
  return hasRoles ? { nodes, computeNodes: computeLabels(settings, footprint) } : { nodes };
}

/** Each role's labels have a second, service-level key. Two different values would silently ignore one. */
export function checkNodeLabels({ nodes, nova, neutron }: Settings): void {
  const pairs = [
    ["compute", "nova.compute.nodes", nova.compute?.nodes],
    ["network", "neutron.nodes", neutron.nodes],
  ] as const;
  for (const [role, key, labels] of pairs)
    if (labels && nodes[role].labels && !isDeepStrictEqual(labels, nodes[role].labels))
      throw new UserError(`genestack:nodes.${role}.labels and genestack:${key} select different nodes`, {
        remedy: `remove genestack:${key}`,
      });
}
