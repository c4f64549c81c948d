import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { syncLoadBalancers } from "../../../cli/orphans/load-balancers";

/** Runs the sync against a stub of kubectl with one API pod, in which `exec` runs `script`. */
async function sync(context: TestContext, service: string, script: string) {
  const folder = mkdtempSync(join(tmpdir(), "genestack-load-balancers-"));
  const { PATH } = process.env;
  context.after(() => {
    process.env.PATH = PATH;
    rmSync(folder, { recursive: true });
  });
  const labels = { "app.kubernetes.io/name": service, "app.kubernetes.io/component": "api" };
  const pods = JSON.stringify({
    items: [{ metadata: { name: "api", labels }, status: { phase: "Running" } }],
  });
  const kubectl = `#!/bin/sh\nif [ $2 = get ]; then echo '${pods}'; elif [ $2 = exec ]; then ${script}; fi`;
  writeFileSync(join(folder, "kubectl"), kubectl, { mode: 0o755 });
  process.env.PATH = `${folder}:${PATH}`;
  const log = context.mock.method(console, "log", () => {});
  const error = context.mock.method(console, "error", () => {});
  await syncLoadBalancers();
  const [stdout, stderr] = [log, error].map(({ mock }) => mock.calls.map((call) => call.arguments).join());
  return { stdout, stderr };
}

test("The changes are reported without the provider's log", async (context) => {
  const script = "echo INFO ovsdbapp; echo Recreated load balancer web in OVN.";
  assert.deepEqual(await sync(context, "octavia", script), {
    stdout: "Recreated load balancer web in OVN.",
    stderr: "",
  });
});

test("A failure is reported, and does not fail the restore", async (context) => {
  const { stderr } = await sync(context, "octavia", "echo load balancer web: lb_create failed >&2; exit 1");
  assert.match(stderr!, /^Cannot synchronize[^]*load balancer web: lb_create failed/);
});

test("It runs again if its pod is deleted meanwhile", async (context) => {
  const script = '[ -e "$0.ran" ] || { touch "$0.ran"; exit 137; }';
  assert.equal((await sync(context, "octavia", script)).stderr, "");
});

test("A cloud without Octavia is left alone", async (context) => {
  assert.deepEqual(await sync(context, "glance", "exit 1"), { stdout: "", stderr: "" });
});
