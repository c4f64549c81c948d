import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { withSetting } from "../../cli/update/stack-file";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { millisecondsOf } from "./figures";

/** A program with a stack file that a benchmark may edit. Commands return their milliseconds. */
export interface Program {
  folder: string;
  env: Record<string, string>;
  pulumi: (...args: string[]) => Promise<number>;
  genestack: (...args: string[]) => Promise<number>;
  /** The value's leaves must be strings. */
  set: (key: string, value: unknown) => void;
}

/** Makes a folder a second project with the checkout's program. */
export function linkCheckout(folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const name of ["Pulumi.yaml", "package.json", "node_modules", "cli", "lib", "index.ts"])
    symlinkSync(join(project, name), join(folder, name));
}

/** The program in a folder, with a copy of the checkout's stack file. */
export function programIn(folder: string, stack: string, env: Record<string, string>): Program {
  const name = `Pulumi.${stack}.yaml`;
  const file = join(folder, name);
  cpSync(join(project, name), file);
  const time = (command: string, args: string[]): Promise<number> =>
    millisecondsOf(() => run(command, [...args, `--stack=${stack}`], { cwd: folder, env }));
  return {
    folder,
    env,
    pulumi: (...args) => time("pulumi", [...args, "--non-interactive"]),
    genestack: (...args) => time(join(folder, "cli", "genestack"), args),
    set: (key, value) =>
      writeFileSync(file, withSetting(readFileSync(file, "utf8"), `genestack:${key}`, value)),
  };
}
