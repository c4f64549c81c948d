// @needs node
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { kubectl, kubectlJson } from "../support/cloud";
import { configMap, image, namespace, onCluster, podSpec, useNamespace } from "../support/declared-objects";

/*
 * What the program relies on in Pulumi's Kubernetes provider, shown on the real cluster: what it waits for, what it says,
 * and what it leaves alone.
 */

useNamespace();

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
