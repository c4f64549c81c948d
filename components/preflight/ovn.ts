import type { Kubectl } from "../../lib/kubectl";
import type { Spec } from "../../settings/footprints";
import type { Finding } from "./finding";

/** Names of the ready pods of OVN's databases. */
export async function readReadyOvnReplicas(kubectl: Kubectl): Promise<string[]> {
  const lines = await kubectl(
    "get",
    "pods",
    "--namespace=openstack",
    "--selector=app.kubernetes.io/name=ovn,app.kubernetes.io/component in (nb,sb)",
    '--output=jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\\n"}{end}',
  );
  return lines.match(/^\S+(?= True$)/gm) ?? [];
}

/**
 * A single replica keeps the data of the first one, and Kubernetes deletes the other volumes. Without any ready replica the
 * cluster has no quorum, and this may be the only way to recover it.
 */
export function checkOvnScaleDown(ready: string[], { settings, footprint }: Spec): Finding[] {
  const { servers = footprint.ovn.servers } = settings.neutron.ovn;
  if (servers > 1 || !settings.services.includes("neutron")) return [];
  return ["ovn-nb", "ovn-sb"]
    .filter((name) => !ready.includes(`${name}-0`) && ready.some((pod) => pod.startsWith(name)))
    .map((name) => ({
      what: `scaling ${name} down to one replica would keep only the data of ${name}-0, which is not ready`,
      remedy: "wait until that pod has rejoined its cluster, or revert genestack:neutron.ovn.servers",
      blocks: "every update",
    }));
}
