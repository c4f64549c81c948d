import { UserError } from "../../lib/error";
import { step } from "../../lib/progress";
import { environment } from "../environment";
import { exclusively } from "../exclusive";
import { clusterRuns } from "../node";
import { localNames } from "../node/names";
import { stackOutputs } from "../stack";
import { chooseServices, localCloud } from "./cloud";
import { generateLoad } from "./generator";
import type { LoadOptions } from "./options";
import { podStates, settledPods } from "./pods";
import { faults, operationsTable, servicesTable } from "./report";

/** The recipe of `make load`: many clients at once, and whether the cloud has stood them; exits with 1 if it has not. */
export function load(options: LoadOptions): Promise<void> {
  return exclusively("make load", async () => {
    if (!clusterRuns()) throw new UserError("the local cluster is down", { remedy: "make up" });
    const outputs = await stackOutputs({ name: options.stack, env: await environment() });
    const cloud = localCloud(options.stack, outputs, localNames());
    const services = chooseServices(options.services, cloud);
    const before = await podStates();
    const found = await step(`put load on ${services.join(", ")}`, () =>
      generateLoad(cloud, options, services),
    );
    if (found.interrupted) {
      console.log(`\n${operationsTable(found.measured, before)}`);
      process.exitCode = 130;
      return;
    }
    const after = await step("wait until all pods are ready", settledPods);
    // Some pods may be gone by now, and others have come.
    console.log(`\n${operationsTable(found.measured, [...before, ...after])}`);
    console.log(`\n${servicesTable(found, before, after)}`);
    const wrong = faults(found, before, after);
    console.log(`\n${wrong.length > 0 ? wrong.join("\n") : "nothing is broken"}`);
    if (wrong.length > 0) process.exitCode = 1;
  });
}
