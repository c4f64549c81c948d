import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../lib/error";
import { didYouMean } from "../lib/nearest";
import { project } from "../lib/paths";
import { attempt } from "../lib/run";
import { readTextFile } from "../settings/text-file";
import { UsageError } from "./command";

/** The Pulumi project: the checkout, unless the current folder is another copy of it or this runs from a package. */
export function stackFolder(): string {
  const isProject =
    existsSync("Pulumi.yaml") && /^name: genestack$/m.test(readFileSync("Pulumi.yaml", "utf8"));
  return isProject || !existsSync(join(project, "Pulumi.yaml")) ? process.cwd() : project;
}

/** `prod` of `acme/genestack/prod`, which names the stack file. */
export const shortName = (stack: string): string => stack.split("/").at(-1)!;

/** Path of a stack's file, which must exist. */
export function stackFile(stack: string): string {
  const name = shortName(stack);
  const stacks = readdirSync(stackFolder()).flatMap((file) => /^Pulumi\.(.+)\.yaml$/.exec(file)?.[1] ?? []);
  if (stacks.includes(name)) return join(stackFolder(), `Pulumi.${name}.yaml`);
  const others = stacks.length > 0 ? `one of ${stacks.join(", ")}, or ` : "";
  throw new UsageError(`stack "${name}" has no stack file${didYouMean(name, stacks)}`, {
    remedy: `${others}write Pulumi.${name}.yaml`,
  });
}

/** @param file the stack's file, or a draft of it */
export function refuseWithoutSettings(stack: string, file: string): void {
  if (readTextFile(file).text.includes("genestack:")) return;
  throw new UserError(`Pulumi.${shortName(stack)}.yaml has no settings`, {
    why: "this command cannot read or change settings that a program passes to cloudSettings",
    remedy: "put them into the file, and read them with stackSettings; see docs/develop/own-program.md",
  });
}

/** The stack that a command uses, in a form that Pulumi accepts. Names it on stderr. */
export async function chooseStack(asked: string | undefined): Promise<string> {
  const stack = asked ?? defaultStack(await listStacks());
  console.error(`Using stack "${stack}".`);
  return stack;
}

/** An entry of `pulumi stack ls --json`. Outside the default organization its name is `acme/base`. */
interface ListedStack {
  name: string;
  current: boolean;
  resourceCount?: number;
}

function defaultStack(stacks: ListedStack[]): string {
  const deployed = stacks.filter(({ resourceCount = 0 }) => resourceCount > 0);
  if (deployed.length === 1) return deployed[0]!.name;
  const found =
    deployed.find(({ name }) => name === "base") ??
    stacks.find(({ current }) => current) ??
    deployed.find(({ name }) => shortName(name) === "base");
  return found?.name ?? "base";
}

/** Empty without Pulumi or a backend: commands that only read a stack file need neither. */
async function listStacks(): Promise<ListedStack[]> {
  const args = ["stack", "ls", "--json", "--non-interactive"];
  const result = await attempt("pulumi", args, { cwd: stackFolder(), timeout: 60 }).catch(() => undefined);
  return result?.code === 0 ? (JSON.parse(result.stdout) as ListedStack[]) : [];
}
