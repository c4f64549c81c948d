import { pulumiOn, type Stack } from "./stack";
import type { Outcome, Step } from "./steps";

/** A preview stores nothing, but Pulumi 3.277 would still serialize the whole state for each change. */
const env = { PULUMI_SKIP_CHECKPOINTS: "true" };

/** @param finishes see RunOptions */
export async function previewWithEngine(stack: Stack, flags: string[], finishes: boolean): Promise<Outcome> {
  const preview = (...more: string[]) => pulumiOn(stack, ["preview", ...more, ...flags], { env, finishes });
  const { code, stdout, stderr } = await preview("--json", "--show-sames");
  if (code === 0) return { steps: (JSON.parse(stdout) as { steps?: Step[] }).steps ?? [] };
  // Pulumi leaves violations of policies out of its JSON.
  const text = flags.some((flag) => flag.startsWith("--policy-pack")) ? (await preview()).stdout : "";
  const refusal = /^Policies:\n[^]*\[mandatory\][^]*?(?=^\S)/m.exec(text)?.[0] ?? errorsIn(stdout);
  return { steps: [], failure: refusal || stderr.trim(), isRefused: refusal !== "" };
}

/** What the program said, without Pulumi's lines around it. */
function errorsIn(json: string): string {
  try {
    const { diagnostics = [] } = JSON.parse(json) as {
      diagnostics?: { severity: string; message: string }[];
    };
    return diagnostics
      .flatMap(({ severity, message }) => (severity === "error" ? message.trim() : []))
      .join("\n");
  } catch {
    return "";
  }
}
