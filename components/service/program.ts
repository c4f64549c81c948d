import { readFileSync } from "node:fs";
import { hasScript, scriptPath } from "./script-files";

/** Where pods see the programs that they run of those in the `scripts` folders. */
export const PROGRAMS = "/programs";

/** Where the images have Python's virtual environment with the services, and in `etc` what their packages bring. */
export const environment = "/var/lib/openstack";

/** The Python of the services. */
export const python = `${environment}/bin/python`;

/** The command that runs a Python program of that folder. */
export const pythonCommand = (program: string, ...words: string[]): string[] => [
  python,
  `${PROGRAMS}/${program}`,
  ...words,
];

/** The command that succeeds while a file of the pod's own is younger than so many minutes. */
export const isRecent = (path: string, minutes = 2): string[] => [
  ...["sh", "-c"],
  `test -n "$(find ${path} -mmin -${minutes})"`,
];

/** The command that ends once no client is connected to a port of its pod, and none comes any more. */
export const noClients = (port: number): string[] => ["sh", `${PROGRAMS}/no-clients.sh`, `${port}`];

/** The launcher for programs that open many files and sockets, and do not raise their own limit. */
export const manyFiles = ["sh", `${PROGRAMS}/open-files.sh`];

/** Where a program listens that leaves its port to the proxy: far above those of all services. */
export const portBehindProxy = (port: number): number => port + 10000;

/** The text of a program. */
export const programText = (program: string): string => readFileSync(scriptPath(program), "utf8");

/** Programs and the modules beside them that they import, each once. Files of other kinds stand for themselves. */
export function withImports(programs: string[]): string[] {
  const all = new Set<string>();
  const add = (program: string): void => {
    if (all.has(program)) return;
    all.add(program);
    if (!program.endsWith(".py")) return;
    const imports = programText(program).matchAll(/^(?:from|import) (\w+)/gm);
    for (const [, module] of imports) if (hasScript(`${module}.py`)) add(`${module}.py`);
  };
  programs.forEach(add);
  return [...all];
}

/** Lets Python import these modules by name, such as a driver that an option names. */
export const importable = (...modules: string[]) => ({
  env: [{ name: "PYTHONPATH", value: PROGRAMS }],
  volumes: { programs: programs(...modules) },
});

/** The volume with programs, for pods that are no service's own. */
export const programs = (...files: string[]) => ({ path: PROGRAMS, files: withImports(files) });
