import assert from "node:assert/strict";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

/* The SDK takes seconds to load. dependency-cruiser cannot check this: it also follows type-only imports. */

async function loadsSdk(...modules: string[]): Promise<boolean> {
  const script = `
    for (const path of process.argv.slice(1)) require("./" + path);
    console.log(require.resolve("@pulumi/pulumi") in require.cache);`;
  return JSON.parse(await run("node", ["--import", "tsx", "--eval", script, ...modules], { cwd: project }));
}

test("Help and the quick commands start without the Pulumi SDK", async () => {
  const modules = ["commands", "check", "verify", "history", "versions", "backup", "orphans", "nodes"];
  assert.equal(await loadsSdk(...modules.map((name) => `cli/${name}`)), false);
});

test("The check detects the SDK in a module that needs it", async () => {
  assert.equal(await loadsSdk("components/cluster/deployed"), true);
});
