import { readFileSync } from "node:fs";
import { commandOf } from "../../components/backup/unfinished";
import { UserError } from "../../lib/error";
import type { CronJob } from "../../lib/kube/objects";
import { pointName, restorable } from "../../settings/backup";
import { textOf } from "../backup";
import { withCloudLock } from "../cloud-lock";
import { UsageError } from "../command";
import { settingsOf } from "../images/stack";
import { recordSuccess, runRequest } from "../jobs";
import { withProgress, withResult } from "../output";
import { findSchedule, lossSince, noBackups, restorePoints } from "../restore-points";
import { chooseStack } from "../stack";
import { applyChange } from "../update/apply";
import { editedSettings, isDeployed, isUnfinished, lastUpdate } from "../update/history";
import type { UpdateOptions } from "../update/options";
import { confirmChange, requireTerminal } from "../update/prompt";
import { restoreSetting, withSetting } from "../update/stack-file";
import { findTarget, type Target } from "../update/target";
import { chooseBackup, chooseUndo } from "./choose";
import { restoreDirectly } from "./direct";
import { type Finding, printReview, review, textOfFindings } from "./findings";
import { refuseLostNodes } from "./lost-nodes";
import { reconcile } from "./reconcile";
import { type Request, restoreNow, undoneServices, withRestore } from "./request";
import { findRestoreTemplate, noRestoreTemplate } from "./template";
import { awaitInterruptedJob, deleteRecord, readRecord, restoreToContinue, writeRecord } from "./unfinished";

interface RestoreOptions extends UpdateOptions {
  services?: string;
  drill?: boolean;
  asIs?: boolean;
  undo?: boolean;
  dryRun?: boolean;
}

interface Restored {
  stack: string;
  /** A backup's name or a point in time. On an empty cluster it may be `latest`. */
  point: string;
  /** Null for all. */
  services: string[] | null;
  findings: Finding[];
}

/** Stands for the backup that the last restore took. */
const undo = "--undo";

export const runRestore = (asked: string | undefined, options: RestoreOptions): Promise<number> =>
  withResult(options, () => (options.drill ? drill(options, asked) : restore(asked, options)));

async function restore(point: string | undefined, options: RestoreOptions): Promise<Restored | undefined> {
  const asked = readRequest(point, options);
  const target = await findTarget(await chooseStack(options.stack));
  if (options.dryRun) return dryRun(target, asked);
  return withCloudLock(`restore ${asked.point}`, () => restoreTarget(target, asked, options));
}

function readRequest(point: string | undefined, options: RestoreOptions): Request {
  const services = options.services === undefined ? undefined : readServices(options.services);
  if (options.undo) {
    if (point === undefined && !services) return { point: undo, asIs: true };
    throw new UsageError("--undo chooses the backup and the services itself", {
      remedy: "genestack restore --undo",
    });
  }
  if (point !== undefined && pointName.test(point)) return { point, services, asIs: options.asIs };
  throw new UsageError(
    point === undefined ? "no backup is named" : `"${point}" is not the name of a backup`,
    {
      remedy: "genestack restore latest, or a name from `genestack backup list`",
    },
  );
}

async function dryRun(target: Target, asked: Request): Promise<Restored> {
  const [schedule, template] = await Promise.all([findSchedule(), findRestoreTemplate()]);
  if (!template) throw noRestoreTemplate();
  const request = await announceRestore(target, schedule, asked);
  const findings = await review(template, restoreNow(request));
  if (findings.length > 0) console.log(textOfFindings(findings, { all: true }));
  console.log("Nothing was changed.");
  return { stack: target.stack, point: request.point, services: request.services ?? null, findings };
}

async function restoreTarget(
  target: Target,
  asked: Request,
  options: RestoreOptions,
): Promise<Restored | undefined> {
  const { yes = false, allowChanges } = options;
  if (target.moves) await announceMove(target, asked.services);
  const [schedule, template] = await Promise.all([findSchedule(), findRestoreTemplate()]);
  if (schedule) await refuseLostNodes(asked.services);
  const continued = schedule && template && (await announceContinuation(schedule, template, asked));
  const request = continued ?? (await announceRestore(target, schedule, asked));
  const restore = restoreNow(request);
  const { services } = restore;
  if (!yes) {
    if (!continued) await printReview(template, restore);
    requireTerminal("pass --yes");
  }
  const begin = (): Promise<void> => writeRecord({ restore, asked: commandOf(asked) });
  const needsUpdate = allowChanges || !isDeployed(target) || undoneServices(target, request)?.length !== 0;
  if (schedule && template && !needsUpdate) {
    if (!yes && !(await confirmChange("Restore", target))) return undefined;
    await restoreDirectly({ backup: continued ? undefined : schedule, restore: template }, restore, begin);
  } else {
    const change = {
      verb: target.moves ? "Move and restore" : "Restore",
      edit: (file: string) => withRestore(file, target, { ...request, at: restore.at }),
      baseline: allowChanges ? undefined : baselineOf(target),
      prepare: async () => {
        await begin();
        return continued ? undefined : deleteRecord;
      },
      retry: commandOf(restore),
    };
    if (!(await applyChange(target, change, options))) return undefined;
  }
  const findings = await reconcile(services);
  await deleteRecord();
  if (schedule) console.log("To undo the restore, run `genestack restore --undo`.");
  return { stack: target.stack, point: request.point, services: services ?? null, findings };
}

/** Says what happens to an unfinished restore, and returns its request if this command continues it. */
async function announceContinuation(
  schedule: CronJob,
  template: CronJob,
  asked: Request,
): Promise<Request | undefined> {
  const record = await readRecord();
  if (!record) return undefined;
  await awaitInterruptedJob();
  const restore = await restoreToContinue(template, record, asked);
  const unfinished = `The restore of ${record.restore.point} is unfinished.`;
  if (!restore) {
    console.log(`${unfinished} This one takes its place.`);
    return undefined;
  }
  console.log(`${unfinished} It has replaced the data, and continues without another backup.`);
  return { ...restore, backup: chooseBackup(restore.point, await restorePoints(schedule)).backup };
}

async function drill({ stack, services }: RestoreOptions, asked = "latest"): Promise<{ output: string }> {
  if (asked !== "latest")
    throw new UsageError("--drill can only test the newest backup", { remedy: "genestack restore --drill" });
  if (services !== undefined) console.error("warning: --drill tests all databases, and ignores --services");
  if (stack !== undefined) await requireCloudOf(stack);
  const schedule = await findSchedule("drill");
  if (!schedule) throw noBackups();
  const output = (
    await withProgress("Testing the newest backup", () => runRequest(schedule, { action: "test" }))
  ).trim();
  await recordSuccess(schedule);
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
  asked: Request,
): Promise<Request> {
  const { point, asIs } = asked;
  if (!schedule) {
    if (point === undo) throw noBackups();
    console.log(`Cluster "${context}" has no cloud yet. It will be deployed from the backup ${point}.`);
    if (!asIs) console.log("Users, instances and volumes will be frozen until you run `genestack unfreeze`.");
    return asked;
  }
  const listed = await restorePoints(schedule);
  const chosen = point === undo ? chooseUndo(listed) : asked;
  const { services } = chosen;
  const { backup, moment } = chooseBackup(chosen.point, listed);
  console.log(textOf(backup));
  console.log(await lossSince(schedule, moment, services));
  console.log("The contents of images, volumes and instances stay as they are. Affected services restart.");
  console.log(
    asIs
      ? "The backup is taken as it is: its passwords, credentials, owners and attachments apply again."
      : "Current passwords, revocations, owners and attachments stay; see docs/recover/restore.md#effects-on-running-resources.",
  );
  return { point: moment, backup, services, asIs };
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
