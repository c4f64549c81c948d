import { sleep } from "../../../local/node/process";
import { secret } from "../cloud";
import { databasePods, primary } from "./cluster";
import { connectTo } from "./writer";

/** Whether the services have lately used the database's primary alone: at two servers, one's writes are late to the other. */
export async function servicesAreAtPrimary(): Promise<boolean> {
  const [at, pods, { password }] = await Promise.all([primary(), databasePods(), secret("database-root")]);
  const others = pods.filter(({ metadata }) => metadata.name !== at);
  const writes = () =>
    Promise.all(others.map(({ status }) => counterOf(status.podIP, password!, "wsrep_replicated")));
  const before = await writes();
  // Nova's services write a heartbeat in this time.
  await sleep(11);
  if ((await writes()).join() !== before.join()) return false;
  const users = await Promise.all(others.map(({ status }) => usersLatelyAt(status.podIP, password!)));
  return users.flat().length === 0;
}

/** A status variable of one MariaDB node. */
export async function counterOf(address: string, password: string, name: string): Promise<number> {
  const connection = await connectTo(address, password);
  const [rows] = await connection.query("SHOW GLOBAL STATUS LIKE ?", [name]);
  await connection.end();
  return Number((rows as { Value: string }[])[0]!.Value);
}

/** Who has used a node within the last 10 s, except root, the node itself and Nova, whose conductor reads from replicas. */
async function usersLatelyAt(address: string, password: string): Promise<unknown[]> {
  const connection = await connectTo(address, password);
  const [rows] = await connection.query(
    "SELECT user FROM information_schema.processlist WHERE user NOT IN ('root', 'system user', 'nova') AND time_ms < 10000",
  );
  await connection.end();
  return rows as unknown[];
}
