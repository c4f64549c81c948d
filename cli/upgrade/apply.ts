import { readFileSync } from "node:fs";
import { checksFor } from "../../components/checks";
import { images } from "../../components/checks/images";
import { advisories, releaseSupport } from "../../components/checks/releases";
import { runChecks, textOfFinding, textOfFindings } from "../../components/live/run-checks";
import { UserError } from "../../lib/error";
import type { UpgradeStep } from "../../releases/upgrades";
import { specOf } from "../../settings/footprints";
import { backup } from "../backup";
import { withCloudLock } from "../cloud-lock";
import { UsageError } from "../command";
import { paint, withProgress } from "../output";
import { chooseStack } from "../stack";
import { applyChange } from "../update/apply";
import { isUnfinished } from "../update/history";
import { interruptible } from "../update/interrupt";
import type { UpdateOptions } from "../update/options";
import { passphraseEnvironment } from "../update/passphrase";
import { requireTerminal } from "../update/prompt";
import { findTarget, type Target } from "../update/target";
import { warnOfUnfinishedRestore } from "../warnings";
import { upgradedText } from "./path";
import { pendingSettings } from "./pending";
import { draftUpgrade, type Step, type Upgrade } from "./steps";
import { awaitHealthy, runningImages, unpinRpcVersions } from "./workloads";

export interface ApplyOptions extends UpdateOptions {
  healthTimeout?: string;
}

interface Upgraded {
  stack: string;
  release: string;
  steps: UpgradeStep[];
}

/** One `pulumi up`. */
interface Stage {
  title: string;
  file: string;
  before?: () => Promise<unknown>;
}

/** The stack file is the only record of progress, so a second run continues the first. Returns undefined if declined. */
export async function applyUpgrade(release: string, options: ApplyOptions): Promise<Upgraded | undefined> {
  const checkHealth = healthCheck(options);
  const target = await findCloud(await chooseStack(options.stack));
  await warnOfUnfinishedRestore();
  return withCloudLock(`upgrade ${release}`, () => upgradeTarget(target, release, checkHealth, options));
}

async function upgradeTarget(
  target: Target,
  release: string,
  checkHealth: () => Promise<void>,
  options: ApplyOptions,
): Promise<Upgraded | undefined> {
  const { stack } = target;
  const original = readFileSync(target.file, "utf8");
  const upgrade = await draftUpgrade(stack, original, release);
  const resumes = mustResume(target, original, options);
  const stages = [
    ...(resumes ? [{ title: "finish the pending update", file: original }] : []),
    ...stagesOf(upgrade, release),
  ];
  if (stages.length > 0) {
    console.log(`Upgrade to ${release}:`);
    for (const [index, { title }] of stages.entries()) console.log(`  ${index + 1}. ${title}`);
    console.log("Only a restore can undo a schema migration, and it loses all later changes.");
    if (!options.yes) requireTerminal("pass --yes");
    await checkImages(upgrade.steps);
    // Asks once for all updates.
    Object.assign(process.env, await interruptible((signal) => passphraseEnvironment(target, signal)));
  }
  // An unfinished update may be what makes the cloud unhealthy.
  if (!resumes) await checkHealth();

  for (const [index, stage] of stages.entries()) {
    console.log(paint("bold", `\nStep ${index + 1} of ${stages.length}: ${stage.title}`));
    const isFirst = index === 0;
    const allowChanges = options.allowChanges || resumes || !isFirst;
    const previous = stages[index - 1]?.file ?? original;
    const current = isFirst ? target : await findCloud(stack);
    const stageOptions = { ...options, allowChanges, yes: options.yes || !isFirst };
    const isDeployed = await deploy(current, previous, stage, release, stageOptions).catch(
      (error: unknown) => {
        if (!isFirst)
          console.error(`Steps before ${index + 1} stay applied. The error concerns only that step.`);
        throw error;
      },
    );
    if (!isDeployed) return undefined;
    await checkHealth();
  }
  console.log(upgradedText(upgrade.settings, release));
  return { stack, release, steps: upgrade.steps.map(({ services, release }) => ({ services, release })) };
}

function healthCheck({ healthTimeout = "300" }: ApplyOptions): () => Promise<void> {
  if (!/^\d+$/.test(healthTimeout))
    throw new UsageError(`--health-timeout "${healthTimeout}" is not a number of seconds`, {
      remedy: "--health-timeout 600",
    });
  return () => withProgress("Waiting for a healthy cloud", () => awaitHealthy(Number(healthTimeout)));
}

async function findCloud(stack: string): Promise<Target> {
  const target = await findTarget(stack);
  if (target.state?.cloud && !target.moves) return target;
  throw new UserError(`cluster "${target.context}" does not have the cloud of stack "${stack}"`, {
    remedy: "check KUBECONFIG. For a new cloud, set genestack:release and run `pulumi up`",
  });
}

function mustResume(target: Target, file: string, { allowChanges }: ApplyOptions): boolean {
  const { releases, others } = pendingSettings(target, file);
  if (others.length > 0 && !allowChanges)
    throw new UserError("the stack file has changes that are not deployed", {
      why: others.join(", "),
      remedy: "deploy or revert them first, or pass --allow-changes; nothing was changed",
    });
  return releases.length > 0 || isUnfinished(target);
}

function stagesOf({ steps, finalFile }: Upgrade, release: string): Stage[] {
  const stages = steps.map((step): Stage => ({
    title: `${step.services.join(", ")} to ${step.release}`,
    file: step.file,
    before: step.migrates ? undefined : () => backup(undefined, {}),
  }));
  if (finalFile === undefined) return stages;
  const title = `restart what still uses an old RPC version, and set genestack:release to ${release}`;
  return [...stages, { title, file: finalFile, before: () => withProgress("Restarting", unpinRpcVersions) }];
}

/** Checks the images of all steps, which a preview would only do for the next one. */
async function checkImages(steps: Step[]): Promise<void> {
  const last = steps.at(-1);
  if (!last) return;
  const { advice } = await runChecks([releaseSupport, advisories], {}, specOf(last.settings));
  for (const finding of advice) console.error(`warning: ${textOfFinding(finding)}`);
  const running = await runningImages();
  for (const [release, settings] of new Map(steps.map((step) => [step.release, step.settings]))) {
    const checks = checksFor(settings).filter((check) => check === images);
    const { findings } = await runChecks(checks, { images: () => running }, specOf(settings));
    const blocking = findings.filter(({ blocks }) => blocks === "every update");
    if (blocking.length > 0)
      throw new UserError(`the images of ${release} do not meet the cloud's requirements`, {
        why: textOfFindings(blocking),
      });
  }
}

function deploy(
  target: Target,
  previous: string,
  stage: Stage,
  release: string,
  options: UpdateOptions,
): Promise<boolean> {
  if (readFileSync(target.file, "utf8") !== previous)
    throw new UserError(`${target.file} was edited during the upgrade`, { remedy: "run the command again" });
  const change = {
    verb: "Upgrade",
    edit: () => stage.file,
    baseline: options.allowChanges ? undefined : previous,
    showsPlan: true,
    isNew: true,
    prepare: async () => void (await stage.before?.()),
    retry: `genestack upgrade ${release} --apply --stack ${target.stack}`,
  };
  return applyChange(target, change, options);
}
