import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { syncLoadBalancers } from "../../../cli/orphans/load-balancers";

/** Runs the sync against a stub of kubectl with one API pod, in which every command prints `output`. */
async function sync(context: TestContext, service: string, output: string) {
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
  const script = `echo "$*" >>${folder}/calls; if [ $1 = get ]; then echo '${pods}'; else printf '${output}'; fi`;
  writeFileSync(join(folder, "kubectl"), `#!/bin/sh\n${script}`, { mode: 0o755 });
  process.env.PATH = `${folder}:${PATH}`;
  const error = context.mock.method(console, "error", () => {});
  await syncLoadBalancers();
  return {
    hasRun: /ovn-addresses\.sh \S+octavia-ovn-db-sync-util/.test(readFileSync(join(folder, "calls"), "utf8")),
    warning: error.mock.calls.map((call) => call.arguments).join(),
  };
}

test("The provider's utility runs in the API's pod", async (context) => {
  assert.deepEqual(await sync(context, "octavia", "found"), { hasRun: true, warning: "" });
});

test("A release without the utility gets a warning", async (context) => {
  const { hasRun, warning } = await sync(context, "octavia", "");
  assert.equal(hasRun, false);
  assert.match(warning, /before 2025\.1/);
});

test("A cloud without Octavia is left alone", async (context) => {
  assert.deepEqual(await sync(context, "glance", "found"), { hasRun: false, warning: "" });
});
