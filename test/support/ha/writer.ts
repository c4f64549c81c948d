import { type Connection, createConnection } from "mysql2/promise";
import { run } from "../../../lib/run";
import { network } from "../../../local/node/node";
import { eventually, namespace, secret } from "../cloud";
import { addressOf, databasePods } from "./cluster";
import { type Loop, loop } from "./loop";

/** Time for a connection or a statement before it counts as failed, in milliseconds. */
const patience = 3000;
/** As services do. A connection would otherwise stay on a former primary that keeps running. */
const renewalMilliseconds = 60_000;

export interface Writer extends Loop {
  /** Numbers that were acknowledged and are not on every server; each is there once, for it is the key. */
  lost: () => Promise<number[]>;
}

/** The database's own NetworkPolicy admits only pods, and this machine is not even a node. */
async function admitThisMachine(password: string): Promise<void> {
  const policy = {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "database-test-clients", namespace },
    spec: {
      podSelector: { matchLabels: { "app.kubernetes.io/name": "mariadb" } },
      ingress: [{ from: [{ ipBlock: { cidr: `${network.machine}/32` } }], ports: [{ port: 3306 }] }],
    },
  };
  await run("kubectl", ["apply", "--filename=-"], { input: JSON.stringify(policy) });
  await eventually("every MariaDB node admits this machine", 60, async () => {
    for (const { status } of await databasePods()) await (await connectTo(status.podIP, password)).end();
    return true;
  });
}

/** What makes connections to a Service of the database, as its administrator. Kubernetes is asked once, now. */
export async function connector(service: string): Promise<() => Promise<Connection>> {
  const [host, { password }] = await Promise.all([addressOf(service), secret("database-root")]);
  await admitThisMachine(password!);
  return () => connectTo(host, password!);
}

export const connectTo = (host: string, password: string) =>
  createConnection({ host, user: "root", password, connectTimeout: patience });

/** The numbers that each server has, once it has all that was written before. */
async function numbersOfEach(): Promise<Set<number>[]> {
  const { password } = await secret("database-root");
  const numbers = async (address: string) => {
    const connection = await connectTo(address, password!);
    await connection.query("SET wsrep_sync_wait = 1");
    const [rows] = await connection.query("SELECT number FROM drill.writes");
    await connection.end();
    return new Set((rows as { number: number }[]).map((row) => row.number));
  };
  return Promise.all((await databasePods()).map(({ status }) => numbers(status.podIP)));
}

/** Makes an empty table, and writes one number after the other to it, through the Service of the primary. */
export async function startWriter(): Promise<Writer> {
  const connect = await connector("database-primary");
  const admin = await connect();
  await admin.query("CREATE DATABASE IF NOT EXISTS drill");
  await admin.query("DROP TABLE IF EXISTS drill.writes");
  await admin.query("CREATE TABLE drill.writes (number INT PRIMARY KEY, server VARCHAR(64)) ENGINE=InnoDB");
  await admin.end();
  const acknowledged: number[] = [];
  let connection: Connection | undefined;
  let renewAt = 0;
  let number = 0;
  const write = async () => {
    number += 1;
    try {
      if (!connection || Date.now() > renewAt) {
        connection?.destroy();
        connection = await connect();
        renewAt = Date.now() + renewalMilliseconds;
      }
      const sql = `INSERT INTO drill.writes VALUES (${number}, @@hostname)`;
      await connection.query({ sql, timeout: patience });
      acknowledged.push(number);
    } catch (error) {
      connection?.destroy();
      connection = undefined;
      throw error;
    }
  };
  const running = loop("writes", 50, write);
  const stop = async () => {
    await running.stop();
    connection?.destroy();
  };
  const lost = async () => {
    const servers = await numbersOfEach();
    return acknowledged.filter((number) => !servers.every((numbers) => numbers.has(number)));
  };
  return { ...running, stop, lost };
}
