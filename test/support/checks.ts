import { allChecks } from "../../components/checks";
import { runChecks } from "../../components/live/run-checks";

/** The findings of some checks on these inputs. A check whose inputs are missing does not run. */
export async function findingsOf(checks, inputs: object, spec?) {
  const sources = Object.fromEntries(Object.entries(inputs).map(([name, value]) => [name, () => value]));
  const { findings, advice } = await runChecks(checks, sources, spec);
  return { findings, advice };
}

export const checksNamed = (...ids: string[]) => ids.map((id) => allChecks.find((check) => check.id === id));

/** What the checks of an update's effect on the nodes find. */
export async function placementFindings(cluster, rendered, kubectl) {
  const checks = checksNamed("stranded-instances", "stranded-routers", "stranded-volumes", "node-backends");
  return (await findingsOf(checks, { ...cluster, rendered, kubectl, isTransformed: false })).findings;
}

/** A finding as the runner prints it, without its ID. */
export const textOf = ({ what, remedy }) => `${what}\n  fix: ${remedy}`;
