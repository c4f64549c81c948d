// @needs cloud
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { connect, list } from "../../lib/kube/client";
import { run } from "../../lib/run";
import { pulumi } from "../support/cloud";

/* The API server answers, but fails one of the preflight's requests. */

const folder = mkdtempSync(join(tmpdir(), "genestack-unreadable-"));
after(() => rmSync(folder, { recursive: true }));

/** Puts a kubectl on PATH that cannot list StorageClasses the first `times` times. */
async function failRequests(context, times: number) {
  const real = (await run("sh", ["-c", "command -v kubectl"])).trim();
  const script = `#!/bin/sh
case "$*" in *"get storageclasses"*)
  echo >>${folder}/calls
  [ "$(wc -l <${folder}/calls)" -gt ${times} ] || { echo "etcdserver: request timed out" >&2; exit 1; }
esac
exec ${real} "$@"`;
  writeFileSync(join(folder, "calls"), "");
  writeFileSync(join(folder, "kubectl"), script, { mode: 0o755 });
  const { PATH } = process.env;
  process.env.PATH = `${folder}:${PATH}`;
  context.after(() => (process.env.PATH = PATH));
}

/** Only the preflight refuses it. */
const wrongDomain = { "genestack:clusterDomain": "wrong.example" };
const update = ["up", "--yes", "--skip-preview"];

test("An update stops instead of skipping its checks", async (context) => {
  await failRequests(context, 2);
  const { code, stdout } = await pulumi(update);
  assert.notEqual(code, 0);
  assert.match(stdout, /error: .*these checks did not run: storage .*etcdserver: request timed out/);
});

test("An update runs its checks after a single failure", async (context) => {
  await failRequests(context, 1);
  const { code, stdout } = await pulumi(update, wrongDomain);
  assert.notEqual(code, 0);
  assert.match(stdout, /genestack:clusterDomain is wrong\.example/);
});

test("A preview says that it has skipped them", async (context) => {
  await failRequests(context, 2);
  const { code, stdout } = await pulumi(["preview"]);
  assert.equal(code, 0, stdout);
  assert.match(stdout, /warning: these checks did not run: storage /);
});

test("A missing CRD is no failure", async () => {
  assert.deepEqual(await list(connect(), "missing.cert-manager.io"), []);
  await assert.rejects(list(connect(), "pods", "--selector=!!"), /kubectl get pods failed/);
});
