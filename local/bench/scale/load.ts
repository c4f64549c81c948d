import { setTimeout as sleep } from "node:timers/promises";
import { podNames } from "../../../components/chart/stateful-set";
import { rootSql } from "../../../components/live/sql";
import { connect, kubectl } from "../../../lib/kube/client";
import { run } from "../../../lib/run";
import { type Figures, mib } from "../figures";

/** A multiple of the intervals of nova-compute's frequent tasks. */
const seconds = 120;

/** Returns the words of the result. */
async function sql(pod: string, query: string): Promise<string[]> {
  return (await rootSql(connect(), query, {}, pod)).match(/\S+/g) ?? [];
}

/** The simulated hosts that Nova lists as up. */
export const computesUp = (): Promise<string[]> =>
  sql(
    "database-0",
    "SELECT host FROM nova.services WHERE host LIKE 'simulated-%' AND last_seen_up > UTC_TIMESTAMP() - INTERVAL 60 SECOND",
  );

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);

async function mariadbStatus(name: string): Promise<number> {
  const query = `SHOW GLOBAL STATUS LIKE '${name}'`;
  const rows = await Promise.all(podNames("database", 3).map((pod) => sql(pod, query)));
  return sum(rows.map(([, value]) => Number(value)));
}

/** The sum of a metric's samples in Prometheus's text format. */
const total = (text: string, metric: string): number =>
  sum([...text.matchAll(new RegExp(`^${metric}(?:{.*})? (\\S+)$`, "gm"))].map(([, value]) => Number(value)));

/** From inside the pod, which has no curl: NetworkPolicies admit only Prometheus. */
function rabbitmqMetrics(): Promise<string> {
  const script = "exec 3<>/dev/tcp/127.0.0.1/15692; cat >&3; cat <&3";
  const exec = ["exec", "-i", "-n", "openstack", "queue-server-0", "--", "bash", "-c", script];
  return run("kubectl", exec, { input: "GET /metrics HTTP/1.0\r\n\r\n" });
}

const counters: Record<string, () => Promise<number>> = {
  "Kubernetes API requests": async () =>
    total(await kubectl(["get", "--raw=/metrics"]), "apiserver_request_total"),
  "MariaDB statements": () => mariadbStatus("Questions"),
  "new MariaDB connections": () => mariadbStatus("Connections"),
  "RabbitMQ messages": async () => total(await rabbitmqMetrics(), "rabbitmq_global_messages_received_total"),
};

/** The load of a cloud that no user calls. */
export async function idleLoad(): Promise<Figures> {
  const rates: Figures = await Promise.all(
    Object.entries(counters).map(async ([name, read]) => {
      const [first, start] = [await read(), Date.now()];
      await sleep(seconds * 1000);
      const rate = (1000 * ((await read()) - first)) / (Date.now() - start);
      return [`${name} per second`, rate.toFixed(1)];
    }),
  );
  const rabbitmq = await rabbitmqMetrics();
  return [
    ...rates,
    ["open MariaDB connections", `${await mariadbStatus("Threads_connected")}`],
    ["RabbitMQ connections", `${total(rabbitmq, "rabbitmq_connections")}`],
    ["RabbitMQ queues", `${total(rabbitmq, "rabbitmq_queues")}`],
    ["RabbitMQ memory", mib(total(rabbitmq, "rabbitmq_process_resident_memory_bytes"))],
    ["simulated nodes that are up in Nova", `${(await computesUp()).length}`],
  ];
}
