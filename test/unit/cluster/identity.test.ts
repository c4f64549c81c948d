import assert from "node:assert/strict";
import { test } from "node:test";
import { checkMoved } from "../../../components/cluster/bind";
import { deployedIn } from "../../../components/cluster/deployed";
import { isOtherCluster, otherClusterError, readIdentity } from "../../../components/cluster/identity";

const urn = (type: string, name: string) => `urn:pulumi:base::genestack::${type}::${name}`;
const state = (cloud: object, parent = "") => ({
  [urn("pulumi:providers:kubernetes", "cluster")]: {
    type: "",
    outputs: { kubeconfig: "/home/a/kubeconfig" },
  },
  [urn(`${parent}genestack:index:Cloud`, "cloud")]: { type: "", outputs: cloud },
  [urn(`${parent}genestack:index:Cloud$kubernetes:core/v1:Namespace`, "operators")]: {
    type: "",
    outputs: { metadata: { uid: "operators" } },
  },
  [urn(`${parent}genestack:index:Cloud$kubernetes:core/v1:Namespace`, "openstack")]: {
    type: "",
    outputs: { metadata: { uid: "ns-a" } },
  },
});

test("a stack without the cloud has no cluster yet", () => {
  assert.equal(deployedIn({}, "cloud"), undefined);
  assert.equal(deployedIn(state({}), "another"), undefined);
});

test("the recorded cluster decides, also for a cloud inside another component", () => {
  for (const parent of ["", "my:index:Site$"]) {
    const deployed = deployedIn(state({ binding: { cluster: "a" } }, parent), "cloud")!;
    assert.equal(isOtherCluster(deployed, { cluster: "a" }), false);
    assert.equal(isOtherCluster(deployed, { cluster: "b", namespace: "ns-a" }), true);
  }
});

test("a state without a record is recognised by its namespace", () => {
  const deployed = deployedIn(state({}), "cloud")!;
  assert.equal(deployed.kubeconfig, "/home/a/kubeconfig");
  assert.equal(isOtherCluster(deployed, { cluster: "a", namespace: "ns-a" }), false);
  assert.equal(isOtherCluster(deployed, { cluster: "b", namespace: "ns-b" }), true);
  assert.equal(isOtherCluster(deployed, { cluster: "b" }), true);
});

test("the refusal names both clusters and how to move", () => {
  const { message } = otherClusterError("prod", { binding: { cluster: "uid-a" } }, { cluster: "uid-b" });
  assert.match(message, /"prod".*cluster uid-a.*cluster uid-b.*\n.*genestack:moveToCluster uid-b/);
});

test("a cluster without the namespace openstack has an identity", async () => {
  assert.deepEqual(await readIdentity(async () => "a"), { cluster: "a", namespace: undefined });
  assert.deepEqual(await readIdentity(async () => "a b"), { cluster: "a", namespace: "b" });
});

test("a move needs a refresh", () => {
  const moving = { binding: {}, previousNamespace: "ns-a" };
  assert.throws(() => checkMoved("ns-a", moving), /--refresh --run-program/);
  assert.doesNotThrow(() => checkMoved("ns-b", moving));
  assert.doesNotThrow(() => checkMoved("ns-a", { binding: {} }));
});
