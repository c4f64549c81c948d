import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../../../lib/paths";
import { policySets } from "../../../../local/node/network-policy";

test("Cleanup selects the controller's ipsets and no others", () => {
  const ours = ["KUBE-SRC-3YNVZWWGX3UQQ4VQ", "KUBE-DST-3YNVZWWGX3UQQ4VQ", "TMP-DF3XQ2ZK7ABCDEFG"];
  const others = ["KUBE-CLUSTER-IP", "TMP-blocklist", "f2b-sshd", "KUBE-SRC-3YNVZWWGX3UQQ4VQ-copy"];
  assert.deepEqual(policySets(`${[...others, ...ours].join("\n")}\n`), ours);
});

/** Module path -> version, with replacements under `path =>`. */
function versionsOf(module: string): Map<string, string> {
  const text = readFileSync(join(project, "local/go", module, "go.mod"), "utf8");
  const entries = text.matchAll(/^(?:\t|replace )(\S+(?: =>)?) (?:\S+ )??(v\d\S+)/gm);
  return new Map([...entries].map(([, path, version]) => [path!, version!]));
}

test("The controller pins shared modules as Kubernetes does, so that they are compiled once", () => {
  const kubernetes = versionsOf("kubernetes");
  const shared = [...versionsOf("network-policy")].filter(([path]) => kubernetes.has(path));
  assert.ok(shared.some(([path]) => path === "k8s.io/client-go"));
  assert.deepEqual(
    shared.filter(([path, version]) => kubernetes.get(path) !== version),
    [],
  );
});
