import assert from "node:assert/strict";
import { test } from "node:test";
import { noManualChanges } from "../../components/checks/health/manual-changes";
import { liveCloud } from "../../components/live/facts";
import { runChecks } from "../../components/live/run-checks";
import { kubectl as client } from "../../lib/kube/client";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { useApiServer } from "../support/api-server";
import { kubectl, kubectlJson } from "../support/cloud";
import { inSandbox, plainProject } from "../support/sandbox";

/* Changes by hand, with the real provider and API server, and a few objects in place of a cloud. */

useApiServer();

const pod = {
  metadata: { labels: { app: "api" } },
  spec: {
    nodeSelector: { role: "control" },
    containers: [
      {
        name: "api",
        image: "api:1",
        env: [{ name: "A", value: "1" }],
        ports: [{ containerPort: 80 }],
        resources: { requests: { cpu: "0.5" } },
      },
    ],
  },
};
const object = (apiVersion, kind, name, fields, namespace = "openstack") => ({
  apiVersion,
  kind,
  metadata: {
    name,
    namespace,
    labels: { "app.kubernetes.io/part-of": "genestack" },
    annotations: { "pulumi.com/skipAwait": "true" },
  },
  ...fields,
});
const deployment = (name, more = {}) =>
  object("apps/v1", "Deployment", name, {
    spec: { selector: { matchLabels: { app: "api" } }, template: pod, ...more },
  });
const jobTemplate = { spec: { template: { spec: { ...pod.spec, restartPolicy: "Never" } } } };
const objects = [
  ...["autoscaled", "edited", "restarted", "set-back"].map((name) => deployment(name)),
  deployment("fixed", { replicas: 3 }),
  object("batch/v1", "CronJob", "backup", { spec: { schedule: "0 * * * *", jobTemplate } }),
  object("v1", "ConfigMap", "options", { data: { a: "1" } }),
  object("v1", "ConfigMap", "elsewhere", { data: { a: "1" } }, "default"),
];

const program = `
  import * as pulumi from "@pulumi/pulumi";
  import { registerObject } from "./components/chart/register";
  import { createDefaultProvider } from "./components/cluster/connection";
  import { cloudType } from "./components/cluster/deployed";
  import { revertManualChanges } from "./components/update/manual-changes";

  const parent = new pulumi.ComponentResource(cloudType, "cloud", {}, {
    providers: [createDefaultProvider(Promise.resolve([]))],
    transformations: [revertManualChanges(async () => [])],
  });
  for (const object of ${JSON.stringify(objects)}) registerObject(object.metadata.name, object, { parent });`;

const byHand = (command) => kubectl("--namespace=openstack", ...command.split(" "));
const suspend = 'patch cronjob/backup -p {"spec":{"suspend":true}}';
const specOf = async (name) => (await kubectlJson("get", "--namespace=openstack", name)).spec;
const reported = async () =>
  (await runChecks([noManualChanges], liveCloud(client), undefined)).findings.map(({ what }) => what);

test("The plan lists changes by hand, and only an update with --refresh reverts them", async () => {
  const files = { "Pulumi.yaml": plainProject, "index.ts": program };
  const options = { files, links: ["components"], kubeconfig: process.env.KUBECONFIG };
  await inSandbox("dev", options, async ({ folder, env, pulumi }) => {
    const up = async (...flags) => {
      const { code, stdout, stderr } = await pulumi("up", "--yes", "--skip-preview", ...flags);
      assert.equal(code, 0, stdout + stderr);
    };
    const drift = async () => {
      const args = ["plan", "--stack=dev", "--json", "--exit-code"];
      const { code, stdout, stderr } = await attempt(`${project}/cli/genestack`, args, { cwd: folder, env });
      assert.doesNotMatch(stderr, /warning|error/);
      const lines = JSON.parse(stdout).drift.map(
        ({ object, isDeleted, fields }) => `${object}: ${isDeleted ? "deleted" : fields.sort().join(" ")}`,
      );
      assert.equal(code, lines.length > 0 ? 3 : 0);
      return lines.sort();
    };
    await up();
    const edited = await specOf("deployment/edited");

    for (const command of [
      suspend,
      "scale deployment/autoscaled deployment/fixed --replicas=0",
      "set env deployment/edited PASSWORD=secret",
      'patch deployment/edited -p {"spec":{"paused":true,"template":{"spec":{"nodeSelector":{"rack":"1"}}}}}',
      'patch configmap/options -p {"data":{"a":"2"}}',
      "delete configmap/elsewhere --namespace=default",
      "rollout restart deployment/restarted",
      "scale deployment/restarted --replicas=4",
      'patch deployment/restarted --field-manager=site -p {"spec":{"minReadySeconds":7}}',
      "set image deployment/set-back api=api:2",
      "set image deployment/set-back api=api:1",
    ])
      await byHand(command);
    const restarted = await specOf("deployment/restarted");
    assert.deepEqual(await drift(), [
      "ConfigMap elsewhere: deleted",
      "ConfigMap options: data.a",
      "CronJob backup: spec.suspend",
      "Deployment autoscaled: spec.replicas",
      "Deployment edited: spec.paused spec.template.spec.containers[api].env[PASSWORD] spec.template.spec.nodeSelector",
      "Deployment fixed: spec.replicas",
    ]);
    assert.ok((await reported()).includes("cronjob/backup was changed by hand: spec.suspend"));

    await up("--refresh");
    assert.deepEqual(await drift(), []);
    assert.deepEqual(await reported(), []);
    assert.equal((await specOf("cronjob/backup")).suspend, false);
    assert.equal((await specOf("deployment/autoscaled")).replicas, 1);
    assert.equal((await specOf("deployment/fixed")).replicas, 3);
    assert.deepEqual(await specOf("deployment/edited"), edited);
    assert.deepEqual(await specOf("deployment/set-back"), edited);
    assert.deepEqual(await specOf("deployment/restarted"), restarted);

    await byHand(suspend);
    await up();
    assert.equal((await specOf("cronjob/backup")).suspend, true);
  });
});
