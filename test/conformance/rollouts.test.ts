// @needs node
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { kubectl, kubectlJson } from "../support/cloud";
import {
  configMap,
  deployment,
  namespace,
  onCluster,
  podSpec,
  useNamespace,
} from "../support/declared-objects";

useNamespace();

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
      .filter(({ spec }) => spec.containers[0].command[2].endsWith("1002"))
      .flatMap(({ metadata, status }) => [
        metadata.creationTimestamp,
        status.conditions.find(({ type, status }) => type === "Ready" && status === "True")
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

test("Pods that do not become ready fail the update, which names them; the next one fixes them", () =>
  onCluster(async ({ up, fails }) => {
    const said = await fails({ objects: [deployment("echo no such file; exit 3")] });
    assert.match(said, /app/);
    assert.match(said, /CrashLoopBackOff|no such file|Error/);
    await up({ objects: [deployment("touch /tmp/ready; exec sleep infinity")] });
  }));

/** A StatefulSet whose pod needs a ConfigMap to start. The Deployment before it makes the provider miss its rollout. */
function waitingFor(flag, timeout) {
  const first = { ...deployment(`touch /tmp/ready; exec sleep infinity # ${flag}`), timeout: "2m" };
  const { spec, ...rest } = deployment("", "waiting");
  spec.template.spec = podSpec("exec sleep infinity", { envFrom: [{ configMapRef: { name: flag } }] });
  return [first, { ...rest, kind: "StatefulSet", spec, timeout, afterPrevious: true }];
}

/** A Job that ends long after that rollout has begun. */
const slowJob = (name, exitCode) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name, namespace },
  spec: {
    backoffLimit: 0,
    template: { spec: { restartPolicy: "Never", ...podSpec(`sleep 30; exit ${exitCode}`) } },
  },
});

const initial = { objects: [configMap("old", {}), ...waitingFor("old", "2m")] };

const exists = async (name) =>
  (await kubectl("get", `configmap/${name}`, "-n", namespace, "--ignore-not-found", "-o=name")) !== "";

test("Independent steps continue during a rollout, which may need them", () =>
  onCluster(async ({ up }) => {
    await up(initial);
    const needed = [slowJob("succeeding", 0), configMap("new", {}, { afterPrevious: true })];
    await up({ objects: [...waitingFor("new", "90s"), ...needed] });
    const { status } = await kubectlJson("get", "statefulset/waiting", "-n", namespace);
    assert.deepEqual([status.currentRevision, status.readyReplicas], [status.updateRevision, 1]);
  }));

test("Until a failed rollout finishes, every update fails, and neither changes its dependents nor deletes anything", () =>
  onCluster(async ({ up, fails }) => {
    await up(initial);
    const dependent = configMap("dependent", {}, { afterPrevious: true });
    for (const round of [1, 2]) {
      const output = await fails({ objects: [...waitingFor("new", "15s"), dependent] });
      assert.match(output, /error: .*waiting/);
      assert.doesNotMatch(output, /unhandled|leak|\n +at /);
      assert.deepEqual([await exists("old"), await exists("dependent")], [true, false], `round ${round}`);
    }
    await fails({ objects: waitingFor("new", "15s") });
    assert.ok(await exists("old"), "deleted after a failed rollout without dependents");
    await up({ objects: [...waitingFor("new", "90s"), dependent, configMap("new", {})] });
    assert.deepEqual([await exists("old"), await exists("dependent")], [false, true]);
  }));

/** A Deployment that stalls after five seconds without that ConfigMap. */
function stalling(flag) {
  const { spec, ...rest } = deployment("", "stalling");
  spec.template.spec = podSpec("exec sleep infinity", { envFrom: [{ configMapRef: { name: flag } }] });
  return { ...rest, spec: { ...spec, progressDeadlineSeconds: 5 }, timeout: "3m" };
}

test("An update can supply what a Deployment lacks after its progress deadline", () =>
  onCluster(async ({ up }) => {
    const target = ["deployment/stalling", "-n", namespace];
    const app = stalling("needed");
    await kubectl("create", "configmap", "needed", "-n", namespace);
    await up({ objects: [app] });
    // A rollout that stalls outside of an update, so that the provider has no reason to wait for it.
    await kubectl("delete", "configmap/needed", "-n", namespace);
    await kubectl("rollout", "restart", ...target);
    await kubectl("wait", ...target, "--for=condition=Progressing=false", "--timeout=60s");
    const fix = [slowJob("before-fix", 0), configMap("needed", {}, { afterPrevious: true })];
    await up({ objects: [app, ...fix] });
    await kubectl("rollout", "status", ...target, "--timeout=5s");
  }));

test("A step that fails during a rollout is reported, and leaves no process behind", () =>
  onCluster(async ({ up, fails }) => {
    await up(initial);
    const output = await fails({ objects: [...waitingFor("new", "100s"), slowJob("failing", 1)] });
    assert.match(output, /BackoffLimitExceeded/);
    const processes = await run("ps", ["-eo", "args"]);
    assert.ok(!processes.includes(`--namespace=${namespace}`), "kubectl still waits");
  }));
