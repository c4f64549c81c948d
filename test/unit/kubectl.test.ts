import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { kubectlWith, NoCluster } from "../../lib/kubectl";

test("The timeout is short until the cluster has answered, and then long enough for a large one", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-kubectl-"));
  context.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "kubectl"), '#!/bin/sh\n[ "$1" != fail ] && shift && echo "$*"\n', {
    mode: 0o755,
  });
  process.env.PATH = folder;
  const kubectl = kubectlWith();
  await assert.rejects(kubectl("fail"), NoCluster);
  assert.equal(await kubectl("get"), "--request-timeout=5s\n");
  assert.equal(await kubectl("get"), "--request-timeout=60s\n");
  assert.equal(await kubectl("get", "--request-timeout=1s"), "--request-timeout=1s\n");
});
