import assert from "node:assert/strict";
import { after, test } from "node:test";
import { kubectlJson, namespace, pulumi, up } from "../support/cloud";
import { skipCheckpoints } from "../support/operator";

skipCheckpoints();
after(() => up());

const claim = () => kubectlJson("get", "pvc", "-n", namespace, "glance-images");

test("Without retainData, a changed StorageClass setting does not delete the images", async () => {
  const disposable = { "genestack:retainData": false };
  await up(disposable);
  const before = await claim();

  for (const storageClass of [before.spec.storageClassName, "other"]) {
    const overlay = { ...disposable, "genestack:glance": { storage: { storageClass } } };
    const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"], overlay);
    assert.notEqual(code, 0);
    assert.match(stdout, /the volume glance-images would be replaced/);
  }
  const { metadata } = await claim();
  assert.deepEqual([metadata.uid, metadata.deletionTimestamp], [before.metadata.uid, undefined]);
});
