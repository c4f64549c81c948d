import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { blockWith, citedPages } from "../support/manual";
import { installPackage } from "../support/package";

/* The package of the project in an empty folder, with the program that docs/develop/own-program.md shows. */

const folder = mkdtempSync(join(tmpdir(), "genestack-package-"));
const execute = (command: string, ...args: string[]) =>
  run(command, args, { cwd: folder, env, timeout: 600 });
const env = {
  PULUMI_BACKEND_URL: `file://${folder}`,
  PULUMI_CONFIG_PASSPHRASE: "test",
  PULUMI_CONFIG_PASSPHRASE_FILE: "",
  KUBECONFIG: join(folder, "none"),
};

before(() => installPackage(folder));
after(() => rmSync(folder, { recursive: true }));

test("A program of one's own previews a cloud, without a cluster", async () => {
  const page = readFileSync(join(project, "docs/develop/own-program.md"), "utf8");
  const [, program] = /```ts\n(import \{ Cloud[^]*?)```/.exec(page)!;
  writeFileSync(join(folder, "index.ts"), program!);
  writeFileSync(join(folder, "Pulumi.yaml"), "name: own\nruntime: nodejs\n");
  writeFileSync(join(folder, "Pulumi.own.yaml"), blockWith("docs/develop/own-program.md", "config:"));
  await execute("pulumi", "stack", "init", "own");
  const preview = JSON.parse(await execute("pulumi", "preview", "--json")) as {
    steps: { op: string; urn: string }[];
  };
  const created = preview.steps.filter(({ op }) => op === "create").map(({ urn }) => urn.split("::").pop());
  for (const name of ["cloud", "database", "keystone", "barbican"]) assert.ok(created.includes(name), name);
  assert.ok(!created.includes("nova"));
});

test("The policy pack comes with it, and runs as the manual says", async () => {
  const [, pack] = /--policy-pack (\S+)/.exec(blockWith("docs/develop/own-program.md", "--policy-pack"))!;
  assert.match(await execute("pulumi", "preview", "--policy-pack", pack!), /\[advisory\] +image-digests/);
});

test("It has the pages that its messages name", () => {
  assert.deepEqual(
    citedPages().filter(({ target }) => !existsSync(join(folder, "node_modules/genestack", target))),
    [],
  );
});

test("It has the image definitions, and not the local cluster", async () => {
  assert.deepEqual(readdirSync(join(folder, "node_modules/genestack/dist")).sort(), [
    "charts",
    "cli",
    "components",
    "images",
    "lib",
    "package.json",
    "policy",
    "releases",
    "settings",
  ]);
  assert.doesNotMatch(await execute("npx", "genestack", "--help"), /^ +local /m);
});

test("The command genestack comes with it", async () => {
  assert.match(await execute("npx", "genestack", "config", "explain", "nova.conf"), /^nova\.conf/);
});

test("Commands read the settings of such a program", async () => {
  assert.match(await execute("npx", "genestack", "images", "list", "--stack=own"), /barbican/);
  assert.match(await execute("npx", "genestack", "upgrade", "2026.1", "--stack=own"), /^All services have/);
});

test("Settings in the program still work, and a command that cannot read them says so", async () => {
  const program = `import { Cloud, cloudSettings } from "genestack";
    new Cloud("cloud", { settings: cloudSettings({ footprint: "aio", domain: "192.0.2.1", services: ["keystone"] }) });`;
  writeFileSync(join(folder, "index.ts"), program);
  await execute("pulumi", "stack", "init", "computed");
  assert.match(await execute("pulumi", "preview"), /keystone/);
  await assert.rejects(
    execute("npx", "genestack", "upgrade", "2026.1", "--stack=computed"),
    /Pulumi\.computed\.yaml has no settings[^]*stackSettings/,
  );
});
