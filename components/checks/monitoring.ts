import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

/** There must be one Prometheus operator: a second would overwrite the definitions of the first. */
export function checkMonitoring(
  { prometheusOperator }: Pick<Facts, "prometheusOperator">,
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

export const prometheusOperator = defineCheck({
  id: "prometheus-operator",
  ensures: "The cluster gets exactly one Prometheus operator",
  applies: ({ settings }: Spec) => settings.monitoring.enabled === true,
  needs: ["prometheusOperator"],
  run: (facts, { settings }: Spec) => checkMonitoring(facts, settings),
});
