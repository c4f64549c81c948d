import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { kubectl } from "../../lib/kube/client";
import { run } from "../../lib/run";
import { useApiServer } from "../support/api-server";

useApiServer();

const preferences = {
  apiVersion: "kubectl.config.k8s.io/v1beta1",
  kind: "Preference",
  defaults: [{ command: "delete", options: [{ name: "interactive", default: "true" }] }],
};

test("The CLI deletes objects although the user's kuberc makes kubectl ask first", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-kuberc-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const env = { KUBERC: join(folder, "kuberc") };
  writeFileSync(env.KUBERC, JSON.stringify(preferences));
  const object = ["configmap", "kuberc"];
  await kubectl(["create", ...object]);
  assert.match(await run("kubectl", ["delete", ...object, "--namespace=openstack"], { env }), /cancelled/);

  await kubectl(["delete", ...object], { env });

  assert.equal(await kubectl(["get", ...object, "--ignore-not-found"]), "");
});
