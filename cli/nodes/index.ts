import { UserError } from "../../lib/error";
import { pinnedContext } from "../../lib/kube/context";
import { withCloudLock } from "../cloud-lock";
import { exitCodes, type JsonOption, parseTimeout, UsageError } from "../command";
import { printJson, withLogOnStderr, withProgress } from "../output";
import { confirm, requireTerminal } from "../update/prompt";
import { warnOfUnfinishedRestore } from "../warnings";
import { inspect } from "./inspect";
import { connect, type OpenStack } from "./openstack";
import type { Plan } from "./plan";
import { drainPlan, type Planner, removePlan, undrainPlan } from "./plans";

interface NodeOptions extends JsonOption {
  dryRun?: boolean;
  yes?: boolean;
  timeout?: string;
}

const command =
  (verb: string, planner: Planner) =>
  async (node: string, options: NodeOptions): Promise<number> => {
    const timeout = parseTimeout(options.timeout ?? "3600");
    if (!/^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/.test(node))
      throw new UsageError(`${JSON.stringify(node)} is not a node's name`, {
        remedy: "see `kubectl get nodes`",
      });
    if (!options.dryRun && !options.yes) requireTerminal("pass --yes, or --dry-run");
    await warnOfUnfinishedRestore();
    const openstack = await connect(node, timeout);
    const work = (): Promise<number> => planAndApply({ verb, planner, node }, openstack, options);
    // An undrain only adds capacity, which a running drain may need.
    if (options.dryRun || planner === undrainPlan) return work();
    // The plan counts on the other nodes, so the lock covers it too.
    return withCloudLock(`node ${verb.toLowerCase()} ${node}`, work);
  };

async function planAndApply(
  { verb, planner, node }: { verb: string; planner: Planner; node: string },
  openstack: OpenStack,
  { json, dryRun, yes }: NodeOptions,
): Promise<number> {
  const logged = <T>(work: () => Promise<T>): Promise<T> => (json ? withLogOnStderr(work) : work());
  const state = await logged(() =>
    withProgress(`Inspecting ${node}`, () => inspect(node, openstack, planner === removePlan)),
  );
  const plan = planner(state, openstack);
  (json ? console.error : console.log)(planText(node, plan));
  const applies = !dryRun && plan.blockers.length === 0;
  if (applies && !yes && !(await confirmed(verb, node))) return exitCodes.failure.code;
  if (applies) await logged(() => apply(plan));
  if (json) printJson({ node, applied: applies, ...plan });
  if (plan.blockers.length === 0) return exitCodes.success.code;
  throw new UserError(
    [`cannot ${verb.toLowerCase()} ${node}; nothing was changed:`, ...plan.blockers].join("\n  "),
    {
      remedy: "resolve these, and run the command again",
    },
  );
}

export const drain = command("Drain", drainPlan);
export const undrain = command("Undrain", undrainPlan);
export const remove = command("Remove", removePlan);

function planText(node: string, { steps, warnings }: Plan): string {
  const lines = steps.map(({ title, details = [] }, index) =>
    [`${index + 1}. ${title}`, ...details].join("\n   "),
  );
  return [`Plan for ${node}:`, ...lines, ...warnings.map((warning) => `warning: ${warning}`)].join("\n");
}

async function confirmed(verb: string, node: string): Promise<boolean> {
  const context = (await pinnedContext()).name || "in-cluster";
  return confirm(`${verb} node "${node}" on cluster "${context}"?`);
}

async function apply({ steps }: Plan): Promise<void> {
  for (const [index, { title, run }] of steps.entries()) {
    console.log(`[${index + 1}/${steps.length}] ${title}`);
    await run();
  }
  console.log("Done.");
}
