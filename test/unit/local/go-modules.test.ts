import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../../lib/paths";

/** Not the provider and mariadb-operator, which are written for older Kubernetes libraries. */
const modules = [
  "images/go/gateway",
  "images/go/helm",
  "images/go/monitoring",
  "images/go/rabbitmq-operators",
  "local/go/kubernetes",
  "local/go/network-policy",
  "local/pulumi/engine",
  "local/pulumi/providers",
];

test("The Go modules require the same version of each shared library, so that it compiles once", () => {
  const first = new Map<string, string>();
  const conflicts = modules.flatMap((module) => {
    const text = readFileSync(join(project, module, "go.mod"), "utf8");
    return [...text.matchAll(/^(?:\t|require )(\S+) (v\S+)/gm)].flatMap(([, path, version]) => {
      if (!first.has(path!)) first.set(path!, version!);
      return first.get(path!) === version ? [] : `${module}: ${path} ${version}, not ${first.get(path!)}`;
    });
  });
  assert.ok(first.has("k8s.io/client-go"));
  assert.deepEqual(conflicts, []);
});
