import { readFileSync } from "node:fs";
import type { KubeObject } from "../../components/chart/object";
import { readRecordedMigrations } from "../../components/live/migrations";
import { UserError } from "../../lib/error";
import { kubectl } from "../../lib/kube/client";
import { attempt, type RunResult } from "../../lib/run";
import { textOf } from "../backup";
import { linesOf, minuteOf } from "../history";
import { withRestore } from "../restore/request";
import {
  findSchedule,
  isReadable,
  lossSince,
  noBackups,
  type RestorePoint,
  restorePoints,
  schemaVersions,
} from "../restore-points";
import { stackFolder } from "../stack";
import { appliedUpdates, defaultSettings, editedSettings, isUnfinished } from "../update/history";
import type { Target } from "../update/target";
import { type PulumiUpdate, recordOf, releasesAt, releasesIn, updatesOf } from "../updates";
import { readDraft, releasesOf } from "../upgrade/stack-file";
import { readMigrationJobs } from "./migrations";
import {
  backupBefore,
  type Evidence,
  newerJobsOf,
  newerSchemas,
  type Releases,
  upgradedServices,
} from "./plan";
import { configIn, encryptedSettings, isOwnSetting, withSettingsOf } from "./stack-file";

export interface Rollback {
  /** What it does, for the user. */
  text: string;
  edit: (file: string) => string;
  /** The stack file of the last update, where its preview should be empty. */
  baseline?: string;
  /** Migration Jobs of the releases to leave. */
  newerJobs: KubeObject[];
  /** The name of the backup to restore, if the data cannot be kept. */
  backup?: string;
}

/** Plans the return to an update, and refuses what cannot be done. Changes nothing. */
export async function prepareRollback(target: Target, number: number): Promise<Rollback> {
  const to = updateToReturnTo(target, number);
  await refuseOtherProgram(to);
  const file = readFileSync(target.file, "utf8");
  const defaults = defaultSettings();
  const edited = withSettingsOf(file, to, defaults);
  const wanted = releasesOf(await readDraft(target.stack, edited));

  const applied = appliedUpdates(target);
  const last = applied[0]!;
  const defaultReleases = await releasesAt([...applied, to], stackFolder());
  const jobs = await readMigrationJobs();
  const newerJobs = newerJobsOf(jobs, wanted);
  const wasKilled = target.state?.hasPendingOperations === true;
  await refuseLoss(target.file, editedSettings(target, file));
  const from = wasKilled ? { ...last, config: { ...last.config, ...configIn(file) } } : last;
  const recorded = [from, ...applied].map((update) => releasesIn(update, defaultReleases));
  const data = await planData(upgradedServices(wanted, jobs, recorded), wanted, {
    jobs,
    objects: target.state?.objects,
  });

  const { settings, releases } = updatesOf([to, from], defaultReleases)[0]!;
  const changed = Object.entries(settings).filter(([path]) => isOwnSetting(path));
  const isSettled = !isUnfinished(target) && (await compareProgram(last)).code === 0;
  return {
    text: [
      `Roll back to update ${number} of ${minuteOf(to.startTime)}:`,
      ...linesOf("release of ", releases),
      ...linesOf("", Object.fromEntries(changed)),
      ...encryptedSettings(to).map(
        (key) => `${key} keeps its current value: the history hides encrypted settings`,
      ),
      data?.text ?? "data is not changed",
    ].join("\n  "),
    edit: () =>
      data ? withRestore(edited, target, { point: data.backup.name, backup: data.backup }) : edited,
    baseline: isSettled ? withSettingsOf(file, last, defaults) : undefined,
    newerJobs,
    backup: data?.backup.name,
  };
}

function updateToReturnTo({ stack, context, history, moves }: Target, number: number): PulumiUpdate {
  if (moves)
    throw new UserError(`cluster "${context}" does not have the cloud of stack "${stack}"`, {
      remedy: "check KUBECONFIG. If the cluster was lost, run `genestack restore latest`",
    });
  const update = recordOf(history, number);
  if (update?.kind === "update" && update.result === "succeeded") return update;
  throw new UserError(`update ${number} of stack "${stack}" failed or does not exist`, {
    remedy: `choose another one: genestack history --stack ${stack}`,
  });
}

/** The backup to restore; undefined where the wanted releases can read the databases. */
async function planData(
  upgraded: string[],
  wanted: Releases,
  records: Pick<Evidence, "jobs" | "objects">,
): Promise<{ backup: RestorePoint; text: string } | undefined> {
  if (upgraded.length === 0) return undefined;
  const schedule = await findSchedule();
  if (!schedule) throw noBackups();
  const [listed, versions, recorded] = await Promise.all([
    restorePoints(schedule),
    schemaVersions(schedule),
    readRecordedMigrations(kubectl),
  ]);
  const backups = listed.filter(isReadable);
  const schemas = newerSchemas(upgraded, wanted, { versions, backups, recorded, ...records });
  if (schemas.length === 0) return undefined;
  const backup = backupBefore(schemas, backups);
  return { backup, text: `data of ${textOf(backup)}\n  ${await lossSince(schedule, backup.name)}` };
}

/** Settings that were neither deployed nor committed would be lost. */
async function refuseLoss(path: string, keys: string[]): Promise<void> {
  if (keys.length === 0) return;
  const status = ["status", "--porcelain", "--ignored", "--untracked-files", "--", path];
  const { code, stdout } = await attempt("git", status, { cwd: stackFolder() });
  if (code !== 0 || stdout.trim() !== "")
    throw new UserError(`${path} has settings that are neither committed nor deployed`, {
      why: keys.join(", "),
      remedy: "commit or remove them",
    });
}

/** Exit code 0 where the checkout has the program of an update, or that is not recorded; 1 where it has another. */
async function compareProgram({ environment }: PulumiUpdate): Promise<Omit<RunResult, "stdout">> {
  const commit = environment["git.head"];
  if (commit === undefined) return { code: 0, stderr: "" };
  const paths = [".", ":(exclude)Pulumi.*.yaml", ":(exclude)docs", ":(exclude)test", ":(exclude)*.md"];
  return attempt("git", ["diff", "--quiet", commit, "--", ...paths], { cwd: stackFolder() });
}

/** The checkout's program deploys the cloud, whatever the settings say. */
async function refuseOtherProgram(update: PulumiUpdate): Promise<void> {
  const { code, stderr } = await compareProgram(update);
  if (code === 0) return;
  const short = update.environment["git.head"]!.slice(0, 10);
  if (code !== 1)
    throw new UserError(`commit ${short}, which that update deployed, is not in this checkout`, {
      why: stderr.trim().split("\n").pop(),
      remedy: "git fetch --all",
    });
  throw new UserError(`that update was deployed from a different commit, ${short}`, {
    remedy: `git checkout ${short}, install its packages, and run this again there`,
  });
}
