import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { connect } from "amqplib";
import { run } from "../../lib/run";
import { defaultServices } from "../../settings/schema";
import { eventually, kubectl, kubectlJson, namespace, secret, up } from "../support/cloud";
import { as, createMember, deleteMember, type Member } from "../support/member";

/* What a server does is measured by Ceilometer, kept by Gnocchi, and rated by Cloudkitty. */

const name = "metered";
const period = 300;
const settings = {
  "genestack:services": [...defaultServices, "gnocchi", "ceilometer", "cloudkitty"],
  "genestack:ceilometer": {
    definitions: {
      "polling.yaml": { sources: [{ name: "often", interval: 60, meters: ["cpu", "memory.usage"] }] },
    },
  },
  "genestack:cloudkitty": {
    config: { "cloudkitty.conf": { collect: { period, wait_periods: 1 } } },
    prices: { instance: { flavor_name: { "m1.tiny": 0.5 } } },
  },
};

let member: Member;
let server: string;

before(async () => {
  await up(settings);
  member = await createMember(name);
  const network = ["--nic", "net-id=external"];
  const { id } = await as(
    member,
    "server",
    "create",
    "--image",
    "tiny",
    "--flavor",
    "m1.tiny",
    ...network,
    "--wait",
    name,
  );
  server = id;
});
after(async () => {
  await run("openstack", ["server", "delete", "--wait", server]);
  await deleteMember(member);
  await up();
});

test("A user sees what the server of the project does", async () => {
  const value = await eventually("a measure of its processors", 600, async () => {
    const found = await as<{ value: number }[]>(
      member,
      "metric",
      "measures",
      "show",
      "--resource-id",
      server,
      "cpu",
    );
    return found[0]?.value;
  });
  assert.ok(value! > 0);
  const other = await createMember(`${name}-other`);
  try {
    await assert.rejects(as(other, "metric", "measures", "show", "--resource-id", server, "cpu"));
  } finally {
    await deleteMember(other);
  }
});

test("What it costs is as the settings say", async () => {
  // The period ends, one more is waited for, and the processor looks once in each.
  const total = await eventually("a price", 4 * period, async () => {
    const [summary] = await as<{ Rate: string }[]>(
      member,
      "--rating-api-version",
      "1",
      "rating",
      "summary",
      "get",
    );
    return Number(summary?.Rate);
  });
  assert.equal(total % 0.5, 0);
});

/** What RabbitMQ says of the virtual host that takes notifications. */
const rabbitmqctl = (list: string, ...columns: string[]) => {
  const command = ["rabbitmqctl", list, "-p", "ceilometer", ...columns];
  return kubectl("exec", "-n", namespace, "queue-server-0", "--", ...command);
};

test("Notifications that nobody reads leave the brokers room", async (context) => {
  assert.match(await rabbitmqctl("list_policies"), /"max-length-bytes":134217728/);
  assert.match(await rabbitmqctl("list_queues", "name", "policy"), /notifications\.info\s+quorum/);
  const scale = (pods: number) =>
    kubectl("scale", "-n", namespace, "deployment/ceilometer-notification", `--replicas=${pods}`);
  const queue = async (column: string) =>
    Number(/notifications\.info\s+(\d+)/.exec(await rabbitmqctl("list_queues", "name", column))![1]);
  await scale(0);
  context.after(async () => {
    await rabbitmqctl("purge_queue", "notifications.info");
    await scale(1);
  });
  await eventually("nobody reads", 120, async () => (await queue("consumers")) === 0);

  const { spec } = await kubectlJson("get", "service", "queue", "-n", namespace);
  const { password } = await secret("nova-queue");
  const connection = await connect({
    hostname: spec.clusterIP,
    username: "nova",
    password,
    vhost: "ceilometer",
  });
  const channel = await connection.createConfirmChannel();
  // Three times what the queue holds.
  for (let mebibytes = 0; mebibytes < 384; mebibytes++) {
    channel.sendToQueue("notifications.info", Buffer.alloc(2 ** 20));
    await channel.waitForConfirms();
  }
  channel.on("error", () => {});
  await assert.rejects(channel.get("notifications.info"), /ACCESS.REFUSED/);
  await connection.close();
  await eventually("it is full, and no more", 30, async () => {
    // 128 of these, and a few small ones of the services.
    const messages = await queue("messages");
    return messages >= 120 && messages < 150;
  });
  await kubectl("exec", "-n", namespace, "queue-server-0", "--", "rabbitmq-diagnostics", "check_alarms");
  context.diagnostic(
    await kubectl("exec", "-n", namespace, "queue-server-0", "--", "du", "-sh", "/var/lib/rabbitmq/mnesia"),
  );
});
