import assert from "node:assert/strict";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

/* The SDK takes seconds to load. dependency-cruiser cannot check this: it also follows type-only imports. */

async function pulumiFilesLoadedBy(...modules: string[]): Promise<string[]> {
  const script = `
    for (const path of process.argv.slice(1)) require("./" + path);
    console.log(JSON.stringify(Object.keys(require.cache).filter((path) => path.includes("@pulumi"))));`;
  return JSON.parse(await run("node", ["--import", "tsx", "--eval", script, ...modules], { cwd: project }));
}

test("Reading the settings does not load the Pulumi SDK", async () => {
  assert.deepEqual(await pulumiFilesLoadedBy("settings/read"), []);
});

test("Help and the quick commands start without the Pulumi SDK", async () => {
  const modules = [
    "commands",
    "check",
    "plan",
    "rollback/run",
    "status",
    "verify",
    "history",
    "versions",
    "backup",
    "orphans",
    "nodes",
  ];
  assert.deepEqual(await pulumiFilesLoadedBy(...modules.map((name) => `cli/${name}`)), []);
});

test("The check detects the SDK in a module that needs it", async () => {
  const files = await pulumiFilesLoadedBy("components/cluster/bind");
  assert.ok(files.includes(require.resolve("@pulumi/pulumi")));
});
