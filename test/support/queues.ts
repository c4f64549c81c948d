import assert from "node:assert/strict";
import { kubectl, namespace } from "./cloud";

export interface Queue {
  name: string;
  type: string;
  /** Whether one connection alone uses it, with which it goes. */
  exclusive: boolean;
  /** Broker that leads it; empty where none does. */
  leader: string;
  /** Replicas that are running. */
  online: number;
}

/** The queues of all vhosts, as a broker tells. */
export async function queuesAt(broker: string): Promise<Queue[]> {
  const list =
    "for v in $(rabbitmqctl -q list_vhosts --no-table-headers); do rabbitmqctl -q list_queues -p $v --no-table-headers name type exclusive leader online; done";
  const exec = ["exec", "-n", namespace, broker, "-c", "rabbitmq", "--", "sh", "-c", list];
  return (await kubectl(...exec))
    .split("\n")
    .filter(Boolean)
    .map((line) => {
      const [name, type, exclusive, leader = "", members = ""] = line.split("\t");
      const online = members.match(/rabbit@/g)?.length ?? 0;
      return { name: name!, type: type!, exclusive: exclusive === "true", leader, online };
    });
}

/** Those that would be lost with a broker: neither replicated, nor classic ones of one connection alone. */
export const unreplicated = (queues: Queue[]): Queue[] =>
  queues.filter(
    ({ type, exclusive }) => !["quorum", "stream"].includes(type) && !(type === "classic" && exclusive),
  );

/** For `eventually`: fails with the names of the quorum queues that do not have this many running replicas. */
export async function queuesHaveReplicas(count: number, broker: string): Promise<true> {
  const queues = (await queuesAt(broker)).filter(({ type }) => type === "quorum");
  assert.notEqual(queues.length, 0);
  assert.deepEqual(
    queues.filter(({ online }) => online !== count).map(({ name, online }) => `${name}: ${online}`),
    [],
  );
  return true;
}

/** RPC queues that have no consumer and never expire. */
export async function abandonedQueues(): Promise<string[]> {
  const list = `for v in $(rabbitmqctl -q list_vhosts --no-table-headers); do
    rabbitmqctl -q list_queues -p $v --no-table-headers name consumers arguments effective_policy_definition
  done`;
  const output = await kubectl(
    "exec",
    "-n",
    namespace,
    "queue-server-0",
    "-c",
    "rabbitmq",
    "--",
    "sh",
    "-c",
    list,
  );
  assert.match(output, /^conductor\t[1-9]/m);
  return output
    .split("\n")
    .map((line) => line.split("\t"))
    .filter(([, consumers, ...options]) => consumers === "0" && !options.join().includes("expires"))
    .map(([name]) => name!)
    .filter((name) => !name.includes("notifications."));
}
