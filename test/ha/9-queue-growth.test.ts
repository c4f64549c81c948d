import assert from "node:assert/strict";
import { type ConfirmChannel, connect } from "amqplib";
import { test } from "node:test";
import { queueObjects } from "../../components/infrastructure/rabbitmq";
import { run } from "../../lib/run";
import { eventually, kubectl, kubectlJson, namespace, secret } from "../support/cloud";
import { addressOf } from "../support/ha/cluster";
import { queuesHaveReplicas } from "../support/queues";

/* A second RabbitMQ, because the stack's own cannot be scaled down again. */

const name = "growing";

async function scaleTo(replicas: number): Promise<void> {
  const { spec } = await kubectlJson("get", "rabbitmqcluster", "queue", "-n", namespace);
  const items = queueObjects(name, { namespace, image: spec.image, replicas, storage: { size: "1Gi" } });
  await run("kubectl", ["apply", "--filename=-"], {
    input: JSON.stringify({ apiVersion: "v1", kind: "List", items }),
  });
  await eventually(`${replicas} updated nodes are ready`, 600, async () => {
    const { status } = await kubectlJson("get", "statefulset", `${name}-server`, "-n", namespace);
    return status.readyReplicas === replicas && status.currentRevision === status.updateRevision;
  });
}

async function withChannel<T>(work: (channel: ConfirmChannel) => Promise<T>): Promise<T> {
  const { username, password } = await secret(`${name}-default-user`);
  const connection = await connect(
    { hostname: await addressOf(name), username, password },
    { timeout: 5000 },
  );
  connection.on("error", () => undefined); // the pending call fails too
  try {
    return await work(await connection.createConfirmChannel());
  } finally {
    await connection.close();
  }
}

test("After scaling from one node to three, a queue survives the loss of the first node", async (context) => {
  context.after(() =>
    kubectl(
      ...["delete", "-n", namespace, "rabbitmqclusters,networkpolicies,poddisruptionbudgets"],
      `--selector=app.kubernetes.io/instance=${name}`,
    ),
  );
  await scaleTo(1);
  await eventually("a message is confirmed", 60, () =>
    withChannel(async (channel) => {
      await channel.assertQueue("old", { durable: true, arguments: { "x-queue-type": "quorum" } });
      channel.sendToQueue("old", Buffer.from("kept"), { persistent: true });
      await channel.waitForConfirms();
      return true;
    }),
  );

  const start = Date.now();
  await scaleTo(3);
  await eventually("the queue has three replicas", 150, () => queuesHaveReplicas(3, `${name}-server-1`));
  context.diagnostic(`three replicas after ${Math.round((Date.now() - start) / 1000)} s`);

  await kubectl(
    "exec",
    "-n",
    namespace,
    `${name}-server-0`,
    "-c",
    "rabbitmq",
    "--",
    "rabbitmqctl",
    "stop_app",
  );
  const message = await eventually("the other nodes deliver the message", 45, () =>
    withChannel((channel) => channel.get("old")),
  );
  assert.equal(message && message.content.toString(), "kept");
});
