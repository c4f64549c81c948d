import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { horizon } from "../../../components/openstack/horizon";
import { around } from "./around";

/** A pod's init container. Both build steps are stubs that append their name to one static file. */
function newPod(context: TestContext) {
  const root = mkdtempSync(join(tmpdir(), "genestack-horizon-"));
  context.after(() => rmSync(root, { recursive: true }));
  const staticRoot = join(root, "horizon/static");
  mkdirSync(join(root, "openstack/bin"), { recursive: true });
  for (const [program, step] of Object.entries({ "django-admin": "collect", python: "compress" })) {
    const stub = `#!/bin/sh
      mkdir -p ${staticRoot}
      echo ${step} "$RUN" >>${staticRoot}/steps
      [ "$FAILS" != ${step} ]`;
    writeFileSync(join(root, "openstack/bin", program), stub, { mode: 0o755 });
  }

  const { namespace, cache, keystone } = around();
  const publicUrl = "https://dashboard.cloud.example.org";
  const { workloads } = horizon({ namespace, publicUrl, cache, keystone: keystone!, services: [] });
  const [shell, ...args] = workloads.dashboard.init.files.command.map((word) =>
    word.replaceAll("/var/lib", root),
  );
  return {
    start: (env: object) => spawnSync(shell, args, { env: { ...process.env, ...env } }).status,
    steps: () => readFileSync(join(staticRoot, "steps"), "utf8"),
  };
}

test("Horizon keeps its static files after a node's reboot", (context) => {
  const { start, steps } = newPod(context);
  assert.deepEqual([start({ RUN: "1" }), start({ RUN: "2" })], [0, 0]);
  assert.equal(steps(), "collect 1\ncompress 1\n");
});

for (const step of ["collect", "compress"])
  test(`A build that failed in the ${step} step starts again from an empty directory`, (context) => {
    const { start, steps } = newPod(context);
    assert.deepEqual([start({ RUN: "1", FAILS: step }), start({ RUN: "2" })], [1, 0]);
    assert.equal(steps(), "collect 2\ncompress 2\n");
  });
