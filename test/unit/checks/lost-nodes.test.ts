import assert from "node:assert/strict";
import { test } from "node:test";
import { nodesReady } from "../../../components/checks/lost-nodes";
import { textOf } from "../../support/checks";

const lostNodeWarnings = (nodes) => nodesReady.run({ nodes }).map(textOf);

const node = (name, ready, ...keys) => ({
  metadata: { name },
  spec: { taints: keys.map((key) => ({ key: `node.kubernetes.io/${key}`, effect: "NoExecute" })) },
  status: { conditions: [{ type: "Ready", status: ready }] },
});

test("Lost nodes are named, with the taint that unblocks rollouts", () => {
  const [warning] = lostNodeWarnings([
    node("a", "True"),
    node("b", "Unknown", "unreachable"),
    node("c", "False"),
  ]);
  assert.match(warning, /not ready: b, c\n.*power each off.*out-of-service=nodeshutdown:NoExecute/);
});

test("Ready nodes, and those that are out of service, cause no warning", () => {
  assert.deepEqual(lostNodeWarnings([node("a", "True"), node("b", "Unknown", "out-of-service")]), []);
});
