import assert from "node:assert/strict";
import { test } from "node:test";
import { applyPatches, type Patch } from "../../../components/chart/patch";
import { reconfiguredComponents } from "../../../components/service/reconfigured";

const rendered = ["api", "console"].flatMap((name) => [
  { apiVersion: "v1", kind: "ConfigMap", metadata: { name: `${name}-conf` }, data: { "nova.conf": "" } },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: {
      template: {
        metadata: { labels: { "app.kubernetes.io/component": name } },
        spec: { containers: [{ name }], volumes: [{ name: "config", configMap: { name: `${name}-conf` } }] },
      },
    },
  },
]);

const after = (name: string, patch: Patch["patch"]) =>
  reconfiguredComponents(rendered, applyPatches(rendered, [{ target: { name }, patch }]));

test("scheduling, resources and labels reconfigure no component", () => {
  for (const template of [
    { spec: { priorityClassName: "control", tolerations: [{ operator: "Exists" }] } },
    { spec: { containers: [{ name: "api", resources: { limits: { memory: "1Gi" } } }] } },
    { metadata: { labels: { team: "cloud" } } },
  ])
    assert.deepEqual(after("api", { spec: { template } }), [], JSON.stringify(template));
});

test("a changed container, volume or annotation reconfigures only its component", () => {
  for (const template of [
    { spec: { containers: [{ name: "api", envFrom: [{ secretRef: { name: "site" } }] }] } },
    { spec: { initContainers: [{ name: "setup" }] } },
    { spec: { volumes: [{ name: "config", configMap: { name: "site" } }] } },
    { metadata: { annotations: { "vault.hashicorp.com/agent-inject": "true" } } },
  ])
    assert.deepEqual(after("api", { spec: { template } }), ["api"], JSON.stringify(template));
});

test("a changed file reconfigures the components that mount it", () => {
  assert.deepEqual(after("console-conf", { data: { "nova.conf": "[cache]" } }), ["console"]);
});
