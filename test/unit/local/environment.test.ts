import assert from "node:assert/strict";
import { dirname } from "node:path";
import { test } from "node:test";
import { overlayFile, kubeconfigOf, overlayFor } from "../../../local/environment";
import { nodesOf } from "../../../local/node/node";

const builtIn = dirname(overlayFile);

test("The user's overlay applies on one node and on several", () => {
  for (const count of [1, 3]) assert.equal(overlayFor(nodesOf(count), "/srv/overlay"), "/srv/overlay");
});

test("The built-in overlay is the default on several nodes, and never applies on one", () => {
  assert.equal(overlayFor(nodesOf(3)), builtIn);
  for (const stale of [undefined, builtIn, overlayFile, "/other/checkout/local/stacks"])
    assert.equal(overlayFor(nodesOf(1), stale), "");
});

test("An inherited overlay does not reach a cluster that is not the local one", () => {
  assert.equal(overlayFor([], "/srv/overlay"), "");
});

test("KUBECONFIG may list several files, of which one must exist", () => {
  process.env.KUBECONFIG = `/missing:${__filename}`;
  assert.equal(kubeconfigOf("current"), process.env.KUBECONFIG);
  process.env.KUBECONFIG = "/missing:/absent";
  assert.throws(() => kubeconfigOf("current"), /does not exist/);
});
