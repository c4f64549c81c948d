import { readFileSync } from "node:fs";
import { UserError } from "../../lib/error";
import { pointName, restorable } from "../../settings/backup";
import { textOf } from "../backup";
import { withCloudLock } from "../cloud-lock";
import { UsageError } from "../command";
import { settingsOf } from "../images/stack";
import type { CronJob } from "../jobs";
import { withProgress, withResult } from "../output";
import { findSchedule, lossSince, noBackups, restorePoints, tryRestorePoint } from "../restore-points";
import { chooseStack } from "../stack";
import { applyChange } from "../update/apply";
import { editedSettings, isDeployed, isUnfinished, lastUpdate } from "../update/history";
import type { UpdateOptions } from "../update/options";
import { confirmChange, requireTerminal } from "../update/prompt";
import { restoreSetting, withSetting } from "../update/stack-file";
import { findTarget, type Target } from "../update/target";
import { chooseBackup } from "./choose";
import { findTemplates, restoreDirectly } from "./direct";
import { refuseLostNodes } from "./lost-nodes";
import { reconcile } from "./reconcile";
import { type Request, restoreNow, undoneServices, withRestore } from "./request";

interface RestoreOptions extends UpdateOptions {
  services?: string;
  drill?: boolean;
}

interface Restored {
  stack: string;
  /** A backup's name or a point in time. On an empty cluster it may be `latest`. */
  point: string;
  /** Null for all. */
  services: string[] | null;
}

export const runRestore = (asked: string | undefined, options: RestoreOptions): Promise<number> =>
  withResult(options, () => (options.drill ? drill(options, asked) : restore(asked, options)));

async function restore(asked: string | undefined, options: RestoreOptions): Promise<Restored | undefined> {
  if (asked === undefined || !pointName.test(asked))
    throw new UsageError(
      asked === undefined ? "no backup is named" : `"${asked}" is not the name of a backup`,
      {
        remedy: "genestack restore latest, or a name from `genestack backup list`",
      },
    );
  const services = options.services === undefined ? undefined : readServices(options.services);
  const target = await findTarget(await chooseStack(options.stack));
  return withCloudLock(`restore ${asked}`, () => restoreTarget(target, asked, services, options));
}

async function restoreTarget(
  target: Target,
  asked: string,
  services: string[] | undefined,
  options: RestoreOptions,
): Promise<Restored | undefined> {
  const { yes = false, allowChanges } = options;
  if (target.moves) await announceMove(target, services);
  const schedule = await findSchedule();
  if (schedule) await refuseLostNodes(services);
  const request = await announceRestore(target, schedule, asked, services);
  if (!yes) requireTerminal("pass --yes");
  const needsUpdate = allowChanges || !isDeployed(target) || undoneServices(target, request)?.length !== 0;
  const templates = needsUpdate || !schedule ? undefined : await findTemplates(schedule);
  if (templates) {
    if (!yes && !(await confirmChange("Restore", target))) return undefined;
    await restoreDirectly(templates, restoreNow(request));
  } else {
    const change = {
      verb: target.moves ? "Move and restore" : "Restore",
      edit: (file: string) => withRestore(file, target, request),
      baseline: allowChanges ? undefined : baselineOf(target),
    };
    if (!(await applyChange(target, change, options))) return undefined;
  }
  await reconcile(services);
  return { stack: target.stack, point: request.point, services: services ?? null };
}

async function drill({ stack, services }: RestoreOptions, asked = "latest"): Promise<{ output: string }> {
  if (asked !== "latest")
    throw new UsageError("--drill can only test the newest backup", { remedy: "genestack restore --drill" });
  if (services !== undefined) console.error("warning: --drill tests all databases, and ignores --services");
  if (stack !== undefined) await requireCloudOf(stack);
  const schedule = await findSchedule("drill");
  if (!schedule) throw noBackups();
  const output = (await withProgress("Testing the newest backup", () => tryRestorePoint(schedule))).trim();
  console.log(output);
  return { output };
}

/** A successful test of another cloud's backup says nothing about this stack's. */
async function requireCloudOf(stack: string): Promise<void> {
  const target = await findTarget(await chooseStack(stack));
  if (target.moves) throw new UserError(cloudIsAbsent(target), { remedy: "check KUBECONFIG" });
}

const cloudIsAbsent = ({ stack, context }: Target): string =>
  `cluster "${context}" does not have the cloud of stack "${stack}"`;

function readServices(text: string): string[] {
  const names = [...new Set(text.toLowerCase().split(/[\s,]+/))].filter((name) => name !== "");
  const others = names.filter((name) => !(restorable as readonly string[]).includes(name));
  if (names.length > 0 && others.length === 0) return names;
  const remedy = `omit --services to restore all databases, or choose from ${restorable.join(", ")}`;
  if (names.length === 0) throw new UsageError("--services names no service", { remedy });
  throw new UsageError(`${others.join(", ")} cannot be restored separately`, {
    why: "its records refer to other services and to the nodes",
    remedy,
  });
}

/** Refuses a move that cannot bring the data back, before the state is bound to the new cluster. */
async function announceMove(target: Target, services?: string[]): Promise<void> {
  const { stack, context } = target;
  const what = cloudIsAbsent(target);
  if (services)
    throw new UserError(what, {
      remedy: "check KUBECONFIG, or omit --services to move the whole cloud here",
    });
  if ((await settingsOf(stack)).backup.target?.type !== "s3")
    throw new UserError(what, {
      why: "its backups are in a volume of the previous cluster",
      remedy: "check KUBECONFIG. To move the cloud without its data, see docs/configure/clusters.md",
    });
  console.log(
    `The cloud of stack "${stack}" moves to cluster "${context}", with the same passwords. ` +
      "Nothing is deleted in the previous cluster: make sure that the cloud no longer runs there.",
  );
}

/** Says what the restore does, and chooses the backup. Without a cloud, the restore Job chooses it. */
async function announceRestore(
  { context }: Target,
  schedule: CronJob | undefined,
  asked: string,
  services?: string[],
): Promise<Request> {
  if (!schedule) {
    console.log(`Cluster "${context}" has no cloud yet. It will be deployed from the backup ${asked}.`);
    return { point: asked, services };
  }
  const { backup, moment } = chooseBackup(asked, await restorePoints(schedule));
  console.log(textOf(backup));
  console.log(await lossSince(schedule, moment, services));
  console.log("The contents of images, volumes and instances stay as they are. Affected services restart.");
  if (!services)
    console.log(
      "Running resources can be affected; see docs/recover/restore.md#effects-on-running-resources.",
    );
  return { point: moment, backup, services };
}

/** The stack file without this restore. A new cluster and an unfinished update have pending changes by nature. */
function baselineOf(target: Target): string | undefined {
  if (target.moves || !target.state?.cloud) return undefined;
  const file = readFileSync(target.file, "utf8");
  if (isUnfinished(target) && editedSettings(target, file).length === 0) {
    console.log("The last update did not finish. Its remaining changes are applied too.");
    return undefined;
  }
  return withSetting(file, restoreSetting, lastUpdate(target)?.config?.[restoreSetting]?.objectValue);
}
