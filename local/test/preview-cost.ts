import { messageOf } from "../../lib/error";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

/** The file of `make test` on whose cloud the preview is timed. */
export const timedAfter = "test/e2e/1-verify.test.ts";

/** Like a preview, it builds and walks many small objects. Changing it invalidates the ratio in docs/reference/measurements.md. */
const script = `
  const tree = (depth) => (depth === 0 ? "leaf" : Object.fromEntries([..."abcdef"].map((key) => [key, tree(depth - 1)])));
  for (let round = 0; round < 60; round++) JSON.parse(JSON.stringify(tree(7)));`;

export const referenceJob = ["--eval", script];

/** CPU seconds of a command and its descendants. */
async function cpuSecondsOf(command: string[], env: Record<string, string>): Promise<number> {
  const times = await run("sh", ["-c", '"$@" >/dev/null && times', "sh", ...command], { cwd: project, env });
  const [, ofChildren = ""] = times.split("\n");
  const parts = [...ofChildren.matchAll(/(\d+)m([\d.]+)s/g)];
  return parts.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

/** Shows a slowdown whatever the machine's speed. A timing never fails the tests. */
export async function printPreviewCost(env: Record<string, string>): Promise<void> {
  try {
    const preview = ["pulumi", "preview", "--stack=aio", "--non-interactive"];
    // The dependencies that a cloud's second update adds would each cost a checkpoint.
    const own = await cpuSecondsOf(preview, { ...env, PULUMI_SKIP_CHECKPOINTS: "true" });
    const baseline = await cpuSecondsOf(["node", ...referenceJob], env);
    console.log(
      `\nCPU time of a preview / of the reference job: ${own.toFixed(1)} s / ${baseline.toFixed(1)} s = ${(own / baseline).toFixed(1)}`,
    );
  } catch (error) {
    console.log(`\nThe preview was not timed: ${messageOf(error)}`);
  }
}
