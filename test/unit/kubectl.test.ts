import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { kubectlWith, NoCluster } from "../../lib/kubectl";

const folder = mkdtempSync(join(tmpdir(), "genestack-kubectl-"));
after(() => rmSync(folder, { recursive: true }));
const stub = `#!/bin/sh
case $1 in
  config) ;;
  fail) exit 1 ;;
  hang) exec /bin/sleep 30 ;;
  *) shift; echo "$*" ;;
esac
`;
writeFileSync(join(folder, "kubectl"), stub, { mode: 0o755 });
process.env.PATH = folder;

test("The timeout is short until the cluster has answered, and then long enough for a large one", async () => {
  delete process.env.KUBERNETES_SERVICE_HOST;
  const kubectl = kubectlWith();
  await assert.rejects(kubectl("fail"), NoCluster);
  assert.equal(await kubectl("get"), "--request-timeout=5s\n");
  assert.equal(await kubectl("get"), "--request-timeout=60s\n");
  assert.equal(await kubectl("get", "--request-timeout=1s"), "--request-timeout=1s\n");
});

test("In a pod, kubectl gets no timeout flag, and is killed instead", async () => {
  process.env.KUBERNETES_SERVICE_HOST = "127.0.0.1";
  const kubectl = kubectlWith();
  assert.equal(await kubectl("get", "pods"), "pods\n");
  assert.equal(await kubectl("get", "pods", "--request-timeout=5s"), "pods\n");
  await assert.rejects(kubectl("hang", "--request-timeout=0.5s"), /no answer within 0\.5 s/);
});
