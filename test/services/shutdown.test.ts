import assert from "node:assert/strict";
import { test } from "node:test";
import { definitions } from "../../components/openstack/definitions";
import { eventually, kubectl, kubectlJson, namespace } from "../support/cloud";
import { abandonedQueues } from "../support/queues";

/* The first process of a container ignores SIGTERM unless it has a handler. Each rollout and drain then waits for SIGKILL. */

const KILLED = 137;

async function podsOf(service) {
  const selector = `app.kubernetes.io/name=${service},!job-name`;
  return (await kubectlJson("get", "pods", "-n", namespace, "-l", selector)).items;
}

/** Deletes a pod, and returns the containers that had to be killed. A finalizer keeps their last status. */
async function stop({ metadata: { name } }, gracePeriod = 60) {
  const pod = ["-n", namespace, `pod/${name}`];
  const setFinalizers = (finalizers) =>
    kubectl("patch", ...pod, "--type=merge", `--patch=${JSON.stringify({ metadata: { finalizers } })}`);
  await setFinalizers(["genestack.io/test"]);
  try {
    await kubectl("delete", ...pod, `--grace-period=${gracePeriod}`, "--wait=false");
    const { containerStatuses, initContainerStatuses = [] } = await eventually(
      `${name} stops`,
      120,
      async () => {
        const { status } = await kubectlJson("get", ...pod);
        return status.phase !== "Running" && status;
      },
    );
    return [...initContainerStatuses, ...containerStatuses]
      .filter(({ state }) => state.terminated.exitCode === KILLED)
      .map((container) => `${name}/${container.name}`);
  } finally {
    await setFinalizers(null);
  }
}

const isReady = ({ status }) => status.containerStatuses?.every(({ ready }) => ready);

for (const service of ["ovn", ...definitions.map(({ name }) => name)].reverse())
  test(`The idle pods of ${service} stop on SIGTERM, and their replacements become ready`, async () => {
    const pods = await podsOf(service);
    assert.notEqual(pods.length, 0);
    const killed = await Promise.all(pods.map((pod) => stop(pod)));
    await eventually("the replacements are ready", 290, async () => {
      const replacements = await podsOf(service);
      return replacements.length > 0 && replacements.every(isReady);
    });
    assert.deepEqual(killed.flat(), []);
  });

test("Workers with a long grace period do not use it up while RabbitMQ refuses them", async () => {
  const workers = { heat: "heat-engine-0", masakari: "masakari-engine-0", blazar: "blazar-manager-0" };
  const forEachVhost = async (command, ...words) => {
    const exec = ["exec", "-n", namespace, "queue-server-0", "-c", "rabbitmq", "--", "rabbitmqctl", command];
    for (const vhost of Object.keys(workers)) await kubectl(...exec, `--vhost=${vhost}`, ...words);
  };
  try {
    await forEachVhost("set_vhost_limits", '{"max-connections": 0}');
    await forEachVhost("close_all_connections", "test");
    // -1 keeps the pod's own grace period.
    const killed = await Promise.all(Object.values(workers).map((name) => stop({ metadata: { name } }, -1)));
    assert.deepEqual(killed.flat(), []);
  } finally {
    await forEachVhost("clear_vhost_limits");
  }
  // Blazar does not retry a refused connection, and its startup probe would take five minutes to restart it.
  await kubectl("delete", "pod", "-n", namespace, workers.blazar, "--grace-period=1", "--ignore-not-found");
  for (const service of Object.keys(workers))
    await eventually(`${service} is ready`, 290, async () => (await podsOf(service)).every(isReady));
});

test("The queues that the stopped processes left behind expire", async () => {
  await eventually("every RPC queue has a consumer or an expiry", 120, async () => {
    assert.deepEqual(await abandonedQueues(), []);
    return true;
  });
});

test("The metadata agent's pod reaps daemons that have exited", async () => {
  const exec = ["exec", "-n", namespace, "daemonset/neutron-metadata-agent", "-c", "metadata-agent", "--"];
  const pid = (await kubectl(...exec, "sh", "-c", "sleep 1 & echo $!")).trim();
  assert.match(pid, /^\d+$/);
  await eventually(
    "it is reaped",
    30,
    async () => !(await kubectl(...exec, "ls", "/proc")).split("\n").includes(pid),
  );
});
