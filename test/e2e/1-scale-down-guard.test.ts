// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { eventually, kubectl, kubectlJson } from "../support/cloud";

const annotation = "cluster-autoscaler.kubernetes.io/scale-down-disabled";

const firstNode = async () => (await kubectlJson("get", "nodes")).items[0].metadata;

test("A compute node is annotated against the cluster autoscaler, without an update", async () => {
  const { name, annotations } = await firstNode();
  assert.equal(annotations[annotation], "true");
  await kubectl("annotate", "node", name, `${annotation}-`);
  await eventually("the annotation", 60, async () => (await firstNode()).annotations[annotation] === "true");
});

test("The guard's account can change nothing else on a node", async () => {
  const { name } = await firstNode();
  const owner = { apiVersion: "v1", kind: "Namespace", name: "gone", uid: "0" };
  // A server-side apply, because `kubectl patch` first reads the node, which the account may not.
  const apply = [
    "apply",
    "--server-side",
    "--force-conflicts",
    "--validate=false",
    "--filename=-",
    "--dry-run=server",
    "--as=system:serviceaccount:openstack:nova-scale-down-guard",
  ];
  for (const { metadata, spec } of [
    { metadata: { labels: { zone: "other" } } },
    { metadata: { annotations: { other: "true" } } },
    { metadata: { annotations: { [annotation]: "false" } } },
    { metadata: { ownerReferences: [owner] } },
    { spec: { unschedulable: true } },
  ]) {
    const input = JSON.stringify({ apiVersion: "v1", kind: "Node", metadata: { name, ...metadata }, spec });
    await assert.rejects(run("kubectl", apply, { input }), /may only add the annotation/);
  }
});
