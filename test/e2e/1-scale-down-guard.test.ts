// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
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
  for (const patch of [
    { metadata: { labels: { zone: "other" } } },
    { metadata: { annotations: { other: "true" } } },
    { metadata: { annotations: { [annotation]: null } } },
    { metadata: { ownerReferences: [owner] } },
    { spec: { unschedulable: true } },
  ])
    await assert.rejects(
      kubectl(
        "patch",
        `node/${name}`,
        "--type=merge",
        `--patch=${JSON.stringify(patch)}`,
        "--dry-run=server",
        "--as=system:serviceaccount:openstack:nova-scale-down-guard",
      ),
      /may only add the annotation/,
    );
});
