import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { connect, kubectl, list } from "../../lib/kube/client";

const folder = mkdtempSync(join(tmpdir(), "genestack-kubectl-"));
after(() => rmSync(folder, { recursive: true }));
const stub = `#!/bin/sh
case "$*" in
  --kubeconfig=none\\ config*) echo "error: current-context must exist" >&2; exit 1 ;;
  config*) echo site ;;
  *hang*) exec /bin/sleep 30 ;;
  *"get fail"*) echo "$5" >&2; exit 1 ;;
  *) echo "$*" ;;
esac
`;
writeFileSync(join(folder, "kubectl"), stub, { mode: 0o755 });
process.env.PATH = folder;
delete process.env.KUBERNETES_SERVICE_HOST;

test("A call has the pinned context and the cloud's namespace, and a deletion never asks", async () => {
  assert.equal(await kubectl(["get", "pods"]), "--context=site --namespace=openstack get pods\n");
  assert.match(await kubectl(["delete", "pod/a"]), / --interactive=false\n$/);
});

test("A call that hangs is killed", async () => {
  await assert.rejects(kubectl(["hang"], { timeout: 0.5 }), /no answer within 0\.5 s/);
});

test("An error has its reason, and only an unreachable cluster is reported as one", async () => {
  for (const [stderr, reason] of Object.entries({
    'Error from server (Forbidden): pods is forbidden: User "ci"': "Forbidden",
    'Error from server (NotFound): jobs.batch "a" not found': "NotFound",
    'Error from server (AlreadyExists): leases "a" already exists': "Conflict",
    "The connection to the server 192.0.2.1:6443 was refused - did you specify": "Unreachable",
    "etcdserver: request timed out": "Other",
  })) {
    const error = await kubectl(["get", "fail", stderr]).catch((thrown) => thrown);
    assert.deepEqual(
      [error.reason, /cannot be read/.test(error.message)],
      [reason, reason === "Unreachable"],
    );
  }
});

test("A kind without a CRD has no objects, and a truncated answer is an error", async () => {
  assert.deepEqual(await list(kubectl, "fail", "the server doesn't have a resource type"), []);
  await assert.rejects(list(kubectl, "pods"), /not valid JSON/);
});

test("Without a kubeconfig, only a pod's service account reaches a cluster", async () => {
  await assert.rejects(connect(["--kubeconfig=none"])(["get", "pods"]), /cannot be read.*current-context/);
  process.env.KUBERNETES_SERVICE_HOST = "127.0.0.1";
  const options = { env: { KUBECONFIG: "in a pod" } };
  assert.doesNotMatch(await connect(["--kubeconfig=none"])(["get", "pods"], options), /--context/);
});
