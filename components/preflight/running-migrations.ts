import * as pulumi from "@pulumi/pulumi";
import type { Kubectl } from "../../lib/kubectl";
import { waiter } from "../../lib/wait";
import type { KubeObject } from "../chart";
import { schemaJobs } from "./tables";

/** Not data migrations, which commit in batches and resume after an interruption. */
const selector = `app.kubernetes.io/part-of=genestack,app.kubernetes.io/component in (${schemaJobs.join()})`;

const ifStuck =
  "If a migration is stuck, read its log, and stop it with `kubectl delete -n openstack job/NAME`";

/**
 * Waits for the schema migrations of an update that timed out or was interrupted. The provider would delete such a Job because it
 * is not complete, or start a changed one beside it. MariaDB does not roll back DDL, so either can leave a revision half applied.
 */
export async function awaitRunningMigrations(kubectl: Kubectl): Promise<void> {
  const running = await runningMigrations(kubectl);
  if (running.length === 0) return;
  void pulumi.log.warn(
    `waiting for the schema migrations of an earlier update: ${running.join(", ")}\n  ${ifStuck}`,
  );
  const wait = waiter(`run the update again to keep waiting; nothing was changed. ${ifStuck}`);
  await wait("schema migrations", () => runningMigrations(kubectl), 30);
}

/** A pod that waits for a node, an image or the database is not ready, and this update may be what fixes it. */
async function runningMigrations(kubectl: Kubectl): Promise<string[]> {
  const json = await kubectl(
    "get",
    "jobs",
    "--namespace=openstack",
    `--selector=${selector}`,
    "--output=json",
  );
  const { items } = JSON.parse(json) as { items: KubeObject[] };
  return items.filter(({ status }) => status?.ready).map(({ metadata }) => metadata.name);
}
