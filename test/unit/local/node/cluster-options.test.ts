import assert from "node:assert/strict";
import { test } from "node:test";
import { type ClusterOptions, optionsToStart } from "../../../../local/node/cluster-options";

const kept: ClusterOptions = { clusterDomain: "k8s.example", readOnlyEtc: true };

test("A new cluster gets the defaults, or the requested options", () => {
  assert.deepEqual(optionsToStart({}, undefined, 1), { clusterDomain: "cluster.local", readOnlyEtc: false });
  assert.deepEqual(optionsToStart(kept, undefined, 3), kept);
});

test("An existing cluster keeps its options, and refuses others with the fix", () => {
  assert.deepEqual(optionsToStart({ clusterDomain: undefined }, kept, 3), kept);
  assert.deepEqual(optionsToStart(kept, kept, 3), kept);
  assert.throws(
    () => optionsToStart({ clusterDomain: "cluster.local" }, kept, 3),
    /has k8s\.example.*make destroy.*CLUSTER_DOMAIN=cluster\.local/s,
  );
  assert.throws(() => optionsToStart({ readOnlyEtc: false }, kept, 3), /readOnlyEtc.*make destroy/s);
});

test("An invalid domain is refused", () => {
  for (const clusterDomain of ["", "K8s.example", "k8s.example.", "a..b", "-a.b", "a b", "a".repeat(64)])
    assert.throws(() => optionsToStart({ clusterDomain }, undefined, 1), /not a valid DNS domain/);
});

test("The machine's own /etc is never made read-only", () => {
  assert.throws(() => optionsToStart({ readOnlyEtc: true }, undefined, 1), /at least two nodes/);
});
