import * as pulumi from "@pulumi/pulumi";
import { type Kubectl, list } from "../../lib/kube/client";
import { oursWith } from "../../lib/kube/objects";
import { waiter } from "../../lib/wait";
import { schemaJobs } from "../live/migrations";

const ifStuck = "If a Job is stuck, read its log, and stop it with `kubectl delete -n openstack job/NAME`";

/**
 * Waits for schema migrations and restores, as after an update that timed out or was interrupted. The provider would delete such
 * a Job because it is not complete, or start a changed one beside it. MariaDB does not roll back DDL, so a revision could stay
 * half applied, and a second restore would make the first one fail.
 */
export async function awaitRunningJobs(kubectl: Kubectl): Promise<void> {
  const running = async (): Promise<string[]> => [
    ...(await runningMigrations(kubectl)),
    ...(await runningRestores(kubectl)),
  ];
  const jobs = await running();
  if (jobs.length === 0) return;
  const what = "Jobs that are changing the databases";
  void pulumi.log.warn(`waiting for ${what}: ${jobs.join(", ")}\n  ${ifStuck}`);
  const wait = waiter(`run the update again to keep waiting; nothing was changed. ${ifStuck}`);
  await wait(what, running, 30);
}

/**
 * Not data migrations, which commit in batches and resume after an interruption. A pod that waits for a node, an image or the
 * database is not ready, and this update may be what fixes it.
 */
async function runningMigrations(kubectl: Kubectl): Promise<string[]> {
  const jobs = await list(kubectl, "jobs", oursWith(schemaJobs));
  return jobs.filter(({ status }) => status?.ready).map(({ metadata }) => metadata.name);
}

/** A restore works in init containers, so its Job never looks ready. The first one ends when it has reached the database. */
async function runningRestores(kubectl: Kubectl): Promise<string[]> {
  const pods = await list(kubectl, "pods", oursWith(["restore", "direct-restore"]));
  return pods
    .filter(({ status }) => ["Pending", "Running"].includes(status?.phase ?? ""))
    .filter(({ status }) => status?.initContainerStatuses?.[0]?.ready)
    .map(({ metadata }) => metadata.labels!["job-name"]!);
}
