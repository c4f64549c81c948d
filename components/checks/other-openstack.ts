import { namespace } from "../../lib/kube/client";
import { firstNames, isOurs, type KubeObject } from "../../lib/kube/objects";
import { isApi } from "../live/migrations";
import { defineCheck } from "../live/check";

/** helm-toolkit's kubernetes_metadata_labels gives every workload of openstack-helm this label, and Genestack uses those charts. */
const isOfOpenstackHelm = (workload: KubeObject): boolean =>
  workload.metadata.labels?.release_group !== undefined && !isOurs(workload);

/** The provider adopts objects with the same names. The other cloud's operators would then drop its databases. */
export const otherOpenstack = defineCheck({
  id: "other-openstack",
  ensures: "The namespace holds no other OpenStack",
  guardsData: true,
  needs: ["workloads", "daemonSets"],
  run: ({ workloads, daemonSets }) => {
    const others = [...workloads, ...daemonSets].filter(
      (workload) => workload.metadata.namespace === namespace && isOfOpenstackHelm(workload),
    );
    // A site may add a chart of openstack-helm to a cloud that already runs.
    if (others.length === 0 || workloads.some((workload) => isApi(workload) && isOurs(workload))) return [];
    return [
      {
        what: `the namespace ${namespace} holds an OpenStack of Genestack or openstack-helm (${firstNames(others)}), whose objects this stack would overwrite`,
        remedy: "deploy to another cluster; a cloud of those projects cannot be adopted in place",
        blocks: "every update",
      },
    ];
  },
});
