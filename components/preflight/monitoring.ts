import type { Settings } from "../../settings/schema";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";

/** There must be one Prometheus operator: a second would overwrite the definitions of the first. */
export function checkMonitoring(
  { prometheusOperator }: Pick<Cluster, "prometheusOperator">,
  { monitoring: { enabled, operator } }: Settings,
): Finding[] {
  const conflicts = operator.install ? prometheusOperator === "another" : prometheusOperator === undefined;
  if (!enabled || !conflicts) return [];
  return [
    {
      what: operator.install
        ? "the cluster has a Prometheus operator, and this stack would install another one"
        : "monitoring needs a Prometheus operator, and the cluster has none",
      remedy: `set genestack:monitoring.operator.install to ${!operator.install}`,
      blocks: "every update",
    },
  ];
}
