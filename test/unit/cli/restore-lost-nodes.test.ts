import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "./run";
import { calls, give, keystonePod, useStubs } from "./stubs";

useStubs();

const condition = (status) => ({ conditions: [{ type: "Ready", status }] });
const node = (name, ready) => ({ metadata: { name }, spec: {}, status: condition(ready) });

const pod = (owner, nodeName) => ({
  metadata: {
    name: `${owner}-0`,
    labels: { "app.kubernetes.io/name": owner },
    ownerReferences: [{ uid: owner }],
  },
  spec: { nodeName },
  status: condition("False"),
});

const daemonSet = (desiredNumberScheduled) => ({
  kind: "DaemonSet",
  metadata: { uid: "compute" },
  spec: { updateStrategy: { rollingUpdate: { maxUnavailable: "10%" } } },
  status: { desiredNumberScheduled },
});
const statefulSet = { kind: "StatefulSet", metadata: { uid: "conductor" } };

function restoreWith(unready, stateful) {
  give("pods", { items: [unready, keystonePod] });
  give("nodes", { items: [node("lost", "Unknown"), node("up", "True")] });
  give("daemonsets,statefulsets", { items: stateful });
  give("fault", 'case $1.$2 in get.pods | get.nodes | get.daemonsets,statefulsets) exec cat "$2" ;; esac');
  return run("restore", "latest", "--yes");
}

for (const [name, owner, stateful] of [
  ["memcached", "memcached", []],
  ["a StatefulSet", "conductor", [statefulSet]],
  ["a DaemonSet on ten nodes", "compute", [daemonSet(10)]],
])
  test(`A restore changes nothing while a lost node has a pod of ${name}`, async () => {
    await assert.rejects(restoreWith(pod(owner, "lost"), stateful), /not ready: lost[^]*out-of-service/);
    assert.doesNotMatch(calls(), /"before"|pulumi up/);
  });

for (const [name, unready] of Object.entries({
  "one node of a large DaemonSet is lost": pod("compute", "lost"),
  "a lost node has only pods that it does not restart": pod("ovn", "lost"),
  "a pod is unready on a node that is up": pod("conductor", "up"),
}))
  test(`It runs if ${name}`, async () => {
    assert.equal((await restoreWith(unready, [statefulSet, daemonSet(11)])).code, 0);
    assert.match(calls(), /^pulumi up/m);
  });
