import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { stackYaml } from "../../cli/update/stack-file";
import { project } from "../../lib/paths";
import type { RunResult } from "../../lib/run";
import { serviceNames } from "../../settings/schema";
import { inSandbox } from "./sandbox";

export { project };

/** One step of `pulumi preview --json`. */
export interface Step {
  op: string;
  urn: string;
  newState?: {
    type: string;
    parent?: string;
    inputs?: Record<string, any>;
    retainOnDelete?: boolean;
    ignoreChanges?: string[];
    dependencies?: string[];
  };
}

/** Configuration beside that of the stack file: genestack:<key> -> value. */
export type Overlay = Record<string, unknown>;

/** For `base` with a gateway or a domain that its internal TLS does not combine with. */
export const withoutInternalTls: Overlay = { "genestack:internalTls": false };

/** All services, and monitoring. */
export const everything: Overlay = {
  "genestack:services": serviceNames,
  "genestack:monitoring": { enabled: true },
};

/** Runs `pulumi preview` of a stack from nothing; the stack file is a copy, for a new stack writes into it. */
export async function previewFromNothing(
  stack: string,
  args: string[],
  overlay: Overlay = {},
): Promise<RunResult> {
  const file = `Pulumi.${stack}.yaml`;
  const { config } = parse(readFileSync(join(project, file), "utf8")) as { config: Overlay };
  const files = { [file]: stackYaml({ config: { ...config, ...overlay } }) };
  return inSandbox(stack, { files, links: ["index.ts"] }, ({ pulumi }) => pulumi("preview", ...args));
}

/** The steps of a preview from nothing; its failure is the test's. */
export const previewSteps = async (stack: string, overlay: Overlay = {}): Promise<Step[]> =>
  (await previewResult(stack, overlay)).steps;

/** The same with its warnings. */
export async function previewResult(
  stack: string,
  overlay: Overlay = {},
): Promise<{ steps: Step[]; diagnostics?: { message: string }[] }> {
  const result = await previewFromNothing(stack, ["--json"], overlay);
  if (result.code === 0) return JSON.parse(result.stdout);
  // The errors follow the configuration and all steps.
  const errors = result.stdout.replace(/^[^]*\n {4}"diagnostics":/, "");
  throw new Error(`pulumi preview --stack ${stack} failed:\n${errors}\n${result.stderr}`);
}

/** The Kubernetes objects that a preview registers, secrets as `[secret]`. */
export function objectsOf(steps: Step[]): { urn: string; parent: string; object: Record<string, any> }[] {
  return steps
    .filter(({ newState }) => newState?.type.startsWith("kubernetes:") && newState.inputs?.kind)
    .map(({ urn, newState }) => ({ urn, parent: newState!.parent ?? "", object: newState!.inputs! }));
}
