import { copyFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cached, cachePath, hashOf } from "../../lib/cache";
import { logs, project } from "../../lib/paths";
import { run } from "../../lib/run";
import { compilerEnvironment, compilerFlags } from "./compiler";

/** An executable built from a Go module of this project. */
export interface GoProgram {
  /** File name of the executable. */
  name: string;
  /** Folder of the module, from the project's root; its go.sum pins everything. */
  module: string;
  /** Package to build: of the module itself ("./kube") or one that it requires. */
  package: string;
  /** Values for string variables of the linked packages: `import/path.Name` -> value. */
  variables?: Record<string, string>;
  /** Build tags. */
  tags?: string[];
  /** Files to replace in a required module: path in that module -> path in this one. */
  patched?: { module: string; files: Record<string, string> };
  /** Files that the module embeds and another module holds: paths in that one, by file name. */
  embedded?: { from: string; files: Record<string, string> };
}

const linked = (program: GoProgram) =>
  Object.entries(program.variables ?? {}).map(([name, value]) => `-X ${name}=${value}`);

const hashOfProgram = (program: GoProgram) =>
  hashOf({
    texts: [
      program.package,
      ...linked(program),
      ...compilerFlags,
      ...(program.tags ?? []),
      ...(program.embedded ? [JSON.stringify(program.embedded)] : []),
      ...(program.patched ? [JSON.stringify(program.patched)] : []),
    ],
    paths: [join(project, program.module)],
  });

/** Where a program is once it is built. */
export const builtPath = (program: GoProgram): string =>
  join(cachePath(program.name, hashOfProgram(program)), program.name);

/** Builds a program, or finds it in the cache; returns its path. */
export async function buildGo(program: GoProgram): Promise<string> {
  const { name } = program;
  await cached(name, hashOfProgram(program), `build ${name}`, async (draft) => {
    mkdirSync(logs, { recursive: true });
    const ldflags = ["-s", "-w", ...linked(program)].join(" ");
    const options = ["-mod=readonly", "-trimpath", "-ldflags", ldflags, ...compilerFlags];
    if (program.tags) options.push("-tags", program.tags.join());
    const scratch = join(draft, "scratch");
    options.push(...(await overlay(program)), ...(await patch(program, scratch)));
    await run("go", ["build", ...options, "-o", join(draft, name), program.package], {
      cwd: join(project, program.module),
      env: compilerEnvironment,
      log: join(logs, `build-${name}.log`),
    });
    rmSync(scratch, { recursive: true, force: true });
  });
  return builtPath(program);
}

/** The option by which the compiler finds the files that the module embeds of another one. */
async function overlay({ name, module, embedded }: GoProgram): Promise<string[]> {
  if (!embedded) return [];
  const folder = await goModule(module, embedded.from);
  const places = Object.entries(embedded.files).map(([file, path]) => [
    join(project, module, file),
    join(folder, path),
  ]);
  const file = join(logs, `overlay-${name}.json`);
  writeFileSync(file, JSON.stringify({ Replace: Object.fromEntries(places) }));
  return ["-overlay", file];
}

/** The option by which the build uses a patched copy of a required module. Go refuses overlays in its module cache. */
async function patch({ module, patched }: GoProgram, scratch: string): Promise<string[]> {
  if (!patched) return [];
  const own = join(project, module);
  const copy = join(scratch, "module");
  mkdirSync(scratch);
  await run("cp", ["--recursive", "--no-preserve=mode", await goModule(module, patched.module), copy]);
  for (const [path, file] of Object.entries(patched.files)) copyFileSync(join(own, file), join(copy, path));
  for (const file of ["go.mod", "go.sum"]) copyFileSync(join(own, file), join(scratch, file));
  const modfile = join(scratch, "go.mod");
  await run("go", ["mod", "edit", `-replace=${patched.module}=${copy}`, modfile]);
  return ["-modfile", modfile];
}

/** Folder of a module that a Go module of this project requires, downloaded where needed. */
export async function goModule(module: string, path: string): Promise<string> {
  const folder = join(project, module);
  const options = { cwd: folder, env: { GOFLAGS: "-mod=mod", GOWORK: "off" } };
  const answer = JSON.parse(
    await run("go", ["mod", "download", "-json", `${path}@${await goVersion(module, path)}`], options),
  ) as {
    Dir: string;
  };
  return answer.Dir;
}

/** The version of a required module after replacements. */
async function goVersion(module: string, path: string): Promise<string> {
  const format = "{{if .Replace}}{{.Replace.Version}}{{else}}{{.Version}}{{end}}";
  const options = { cwd: join(project, module), env: { GOFLAGS: "-mod=readonly", GOWORK: "off" } };
  return (await run("go", ["list", "-m", "-f", format, path], options)).trim();
}
