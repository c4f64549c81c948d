import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { changes, kubectl, kubectlJson } from "../support/cloud";
import { inSandbox, plainProject, type Sandbox } from "../support/sandbox";

/*
 * What the program relies on in Pulumi's Kubernetes provider, shown on the real cluster: what it waits for, what it says,
 * and what it leaves alone.
 */

const namespace = "conformance-provider";
/** Small, and with a shell. */
const image = "genestack.local/haproxy:3.0";

before(() => kubectl("create", "namespace", namespace));
after(() => kubectl("delete", "namespace", namespace, "--wait=false"));

/** Registers what objects.json declares as the cloud registers its own objects. */
const program = `
  import * as kubernetes from "@pulumi/kubernetes";
  import { readFileSync } from "node:fs";
  import { awaitRollouts, HelmChart, registerObject } from "./components/chart";
  import { filledSecret } from "./components/service/filled-secret";

  const provider = new kubernetes.Provider("cluster", {
    enableServerSideApply: true,
    enableConfigMapMutable: true,
    enableSecretMutable: true,
    upsertExistingObjects: true,
  });
  class All extends pulumi.ComponentResource {
    constructor() {
      super("test:index:All", "all", {}, { providers: [provider], transformations: [awaitRollouts()] });
      const { objects = [], filled, chart } = JSON.parse(readFileSync("objects.json", "utf8"));
      let previous: pulumi.Resource | undefined;
      for (const { retain, timeout, afterPrevious, ...object } of objects)
        previous = registerObject(object.metadata.name, object, {
          parent: this,
          dependsOn: afterPrevious ? previous : undefined,
          retainOnDelete: retain,
          ...(timeout ? { customTimeouts: { create: timeout, update: timeout } } : {}),
        });
      if (filled) filledSecret(filled, { parent: this, retain: true });
      if (chart) new HelmChart("reader", chart, { parent: this });
    }
  }
  new All();
`;

interface Declared {
  objects?: object[];
  filled?: object;
  chart?: object;
}

interface Cluster extends Sandbox {
  /** Runs `pulumi up` for what is declared; it must succeed. Gives the counts of its changes. */
  up: (declared: Declared) => Promise<Record<string, number>>;
  /** The same for an update that must fail; gives what it says. */
  fails: (declared: Declared) => Promise<string>;
}

const onCluster = (use: (cluster: Cluster) => Promise<void>) =>
  inSandbox(
    "dev",
    {
      files: {
        "Pulumi.yaml": plainProject,
        "index.ts": `import * as pulumi from "@pulumi/pulumi";\n${program}`,
      },
      links: ["components", "lib", "settings", "releases", "charts", "test"],
      kubeconfig: process.env.KUBECONFIG,
    },
    async (sandbox) => {
      const update = (declared: Declared) => {
        writeFileSync(join(sandbox.folder, "objects.json"), JSON.stringify(declared));
        return sandbox.pulumi("up", "--yes", "--skip-preview");
      };
      await use({
        ...sandbox,
        up: async (declared) => {
          const { code, stdout, stderr } = await update(declared);
          assert.equal(code, 0, stdout + stderr);
          return changes(stdout);
        },
        fails: async (declared) => {
          const { code, stdout, stderr } = await update(declared);
          assert.notEqual(code, 0, stdout);
          return stdout + stderr;
        },
      });
      await sandbox.pulumi("destroy", "--yes", "--skip-preview");
    },
  );

const configMap = (name: string, data: object, more = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace },
  data,
  ...more,
});

const podSpec = (script: string, more = {}) => ({
  terminationGracePeriodSeconds: 0,
  containers: [{ name: "it", image, command: ["sh", "-c", script], ...more }],
});

const deployment = (script: string, name = "app") => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name, namespace },
  timeout: "30s",
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: podSpec(script, { readinessProbe: { exec: { command: ["test", "-e", "/tmp/ready"] } } }),
    },
  },
});

test("An update ends when the new pods are ready and the old ones are no longer needed", () =>
  onCluster(async ({ up }) => {
    for (const round of [1, 2]) {
      await up({ objects: [deployment(`sleep 3; touch /tmp/ready; exec sleep 100${round}`)] });
      const { metadata, status } = await kubectlJson("get", "deployment", "app", "-n", namespace);
      assert.equal(status.observedGeneration, metadata.generation);
      assert.deepEqual([status.updatedReplicas, status.readyReplicas], [1, 1], `round ${round}`);
    }
  }));

// Several, because the provider misses only some rollouts, and never the first one of an update.
test("What depends on a Deployment changes only after its rollout", () =>
  onCluster(async ({ up }) => {
    const names = [..."abcdefgh"];
    const chain = (round: number) =>
      names.map((name) => ({
        ...deployment(`sleep 2; touch /tmp/ready; exec sleep 100${round}`, name),
        timeout: "2m",
        afterPrevious: round > 1,
      }));
    await up({ objects: chain(1) });
    await up({ objects: chain(2) });
    const { items } = await kubectlJson("get", "pods", "-n", namespace, "-l", `app in (${names})`);
    const times = items
      .filter(({ spec }: any) => spec.containers[0].command[2].endsWith("1002"))
      .flatMap(({ metadata, status }: any) => [
        metadata.creationTimestamp,
        status.conditions.find(({ type, status }: any) => type === "Ready" && status === "True")
          ?.lastTransitionTime,
      ]);
    assert.equal(times.filter(Boolean).length, 2 * names.length, "a new pod is not ready");
    assert.deepEqual(times, [...times].sort());
  }));

test("A contract migration waits for a rollout that an earlier update left unfinished", () =>
  onCluster(async ({ up, fails }) => {
    const labels = { "app.kubernetes.io/instance": "stuck" };
    const api = (script: string) => {
      const { metadata, spec, ...rest } = deployment(script, "stuck");
      return {
        ...rest,
        metadata: { ...metadata, labels, annotations: { "pulumi.com/skipAwait": "true" } },
        spec: { ...spec, progressDeadlineSeconds: 20 },
      };
    };
    const job = {
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: {
        name: "contract",
        namespace,
        labels: { ...labels, "app.kubernetes.io/component": "db-contract" },
      },
      afterPrevious: true,
      spec: { template: { spec: { restartPolicy: "Never", ...podSpec("true") } } },
    };
    const created = () => kubectl("get", "job/contract", "-n", namespace, "--ignore-not-found", "-o=name");
    const unready = api("exec sleep infinity");
    await up({ objects: [unready] });
    assert.match(await fails({ objects: [unready, job] }), /rollout of deployment\/stuck did not finish/);
    assert.equal(await created(), "");
    await up({ objects: [api("touch /tmp/ready; exec sleep infinity"), job] });
    assert.notEqual(await created(), "");
  }));

test("Pods that do not become ready fail the update, which names them; the next one mends them", () =>
  onCluster(async ({ up, fails }) => {
    const said = await fails({ objects: [deployment("echo no such file; exit 3")] });
    assert.match(said, /app/);
    assert.match(said, /CrashLoopBackOff|no such file|Error/);
    await up({ objects: [deployment("touch /tmp/ready; exec sleep infinity")] });
  }));

test("A Job that has failed is made again, and one that is complete is not", () =>
  onCluster(async ({ up, fails }) => {
    const job = {
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: { name: "job", namespace },
      spec: {
        backoffLimit: 0,
        template: {
          spec: {
            restartPolicy: "Never",
            ...podSpec("test -e /flag/on", { volumeMounts: [{ name: "flag", mountPath: "/flag" }] }),
            volumes: [{ name: "flag", configMap: { name: "flag", optional: true } }],
          },
        },
      },
    };
    assert.match(
      await fails({ objects: [job] }),
      /BackoffLimitExceeded|has reached the specified backoff limit/,
    );
    await kubectl("create", "configmap", "flag", "-n", namespace, "--from-literal=on=1");
    assert.equal((await up({ objects: [job] })).replaced, 1);
    assert.equal((await up({ objects: [job] })).replaced, undefined);
  }));

test("A field that somebody else has set is a conflict, which names both; the others' fields stay", () =>
  onCluster(async ({ up, fails }) => {
    await up({ objects: [configMap("shared", { ours: "1" })] });
    const theirs = JSON.stringify(configMap("shared", { ours: "theirs", theirs: "1" }));
    const apply = ["apply", "--server-side", "--force-conflicts", "--field-manager=somebody", "--filename=-"];
    await run("kubectl", apply, { input: theirs });
    const said = await fails({ objects: [configMap("shared", { ours: "2" })] });
    assert.match(said, /somebody/);
    assert.match(said, /\.data\.ours/);
    const { data } = await kubectlJson("get", "configmap", "shared", "-n", namespace);
    assert.deepEqual(data, { ours: "theirs", theirs: "1" });
  }));

test("Keys that a Job and people put into a filled Secret survive changes of its labels and neighbours", () =>
  onCluster(async ({ up }) => {
    const filled = (round: number) => ({ name: "kek", namespace, labels: { round: `${round}` } });
    await up({ filled: filled(0) });
    const patch = (key: string) =>
      kubectl(
        "patch",
        "secret",
        "kek",
        "-n",
        namespace,
        "--patch",
        JSON.stringify({ stringData: { [key]: key } }),
      );
    await patch("first");
    const keys = ["first"];
    for (const round of [1, 2, 3]) {
      // As `kubectl edit` does.
      await patch(`added-${round}`);
      keys.push(`added-${round}`);
      await up({ filled: filled(round), objects: [configMap("neighbour", { round: `${round}` })] });
      const { data, metadata } = await kubectlJson("get", "secret", "kek", "-n", namespace);
      assert.deepEqual(Object.keys(data).sort(), [...keys].sort());
      assert.equal(metadata.labels.round, `${round}`);
    }
    await kubectl("delete", "secret", "kek", "-n", namespace);
  }));

test("A change of configuration that fails and is taken back leaves what the pods use", () =>
  onCluster(async ({ up, fails }) => {
    const chart = (text: string) => ({
      chart: "test/fixtures/charts/hashed",
      namespace,
      values: { text, image },
    });
    const configMaps = async () =>
      (await kubectlJson("get", "configmaps", "-n", namespace)).items.flatMap(({ metadata, data }: any) =>
        metadata.name.startsWith("etc-") ? [data.text] : [],
      );
    await up({ chart: chart("good") });
    await fails({ chart: chart("bad") });
    await up({ chart: chart("good") });
    assert.deepEqual(await configMaps(), ["good"]);
    await up({ chart: chart("good as well") });
    assert.deepEqual(await configMaps(), ["good as well"]);
  }));

test("What is kept at a destroy is taken up by the next update", () =>
  onCluster(async ({ up, pulumi }) => {
    const claim = {
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "data", namespace, annotations: { "pulumi.com/skipAwait": "true" } },
      spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Mi" } } },
      retain: true,
    };
    const secret = {
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "kept", namespace },
      stringData: { password: "1" },
      retain: true,
    };
    await up({ objects: [claim, secret] });
    const uid = async () => (await kubectlJson("get", "pvc", "data", "-n", namespace)).metadata.uid;
    const before = await uid();
    const destroyed = await pulumi("destroy", "--yes", "--skip-preview");
    assert.equal(destroyed.code, 0, destroyed.stdout);
    await up({ objects: [claim, { ...secret, metadata: { ...secret.metadata, labels: { again: "yes" } } }] });
    assert.equal(await uid(), before);
  }));

test("A refresh finds what is gone, and what others have changed is set right", () =>
  onCluster(async ({ up, pulumi }) => {
    const objects = [configMap("gone", { a: "1" }), configMap("changed", { a: "1" })];
    await up({ objects });
    await kubectl("delete", "configmap", "gone", "-n", namespace);
    await kubectl("patch", "configmap", "changed", "-n", namespace, "--patch", '{"data":{"a":"2"}}');
    const { code, stdout } = await pulumi("refresh", "--yes", "--skip-preview");
    assert.equal(code, 0, stdout);
    const { created, updated } = await up({ objects });
    assert.deepEqual({ created, updated }, { created: 1, updated: 1 });
    const { data } = await kubectlJson("get", "configmap", "changed", "-n", namespace);
    assert.deepEqual(data, { a: "1" });
  }));

test("No secret is readable in the state", () =>
  onCluster(async ({ up, pulumi }) => {
    const object = { apiVersion: "v1", kind: "Secret", metadata: { name: "hidden", namespace } };
    await up({ objects: [{ ...object, stringData: { password: "hunter2" } }] });
    const { stdout } = await pulumi("stack", "export");
    assert.match(stdout, /ciphertext/);
    assert.doesNotMatch(stdout, /hunter2|aHVudGVyMg/);
  }));
