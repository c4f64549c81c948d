/* Prints one measurement of the local cloud's APIs as JSON. It leaves its projects and resources behind. */
import { randomBytes } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { type Cloud, connect } from "../tempest/cloud";
import { busySeconds, type Figures, millisecondsOf } from "./figures";
import { type Call, create, type Load, loads } from "./slow-calls";

const seconds = 30;

/** A new project without a volume quota, and a login of its own. The role is `admin`, which Placement requires. */
async function newProject(admin: Cloud): Promise<Cloud> {
  const [name, password] = [`bench-${randomBytes(4).toString("hex")}`, randomBytes(12).toString("hex")];
  const project = await create(admin, "identity", "/projects", { project: { name } });
  const user = await create(admin, "identity", "/users", { user: { name, password } });
  const { roles } = await admin.request<{ roles: { id: string }[] }>("identity", "/roles?name=admin");
  await admin.request("identity", `/projects/${project}/users/${user}/roles/${roles[0]!.id}`, {
    method: "PUT",
  });
  const body = { quota_set: { volumes: -1 } };
  await admin.request("block-storage", `/os-quota-sets/${project}`, { method: "PUT", body });
  return connect({ username: name, password, project_name: name });
}

/** Repeats the calls side by side until `work` has ended, and lets each finish. */
async function during<T>(calls: Call[], work: () => Promise<T>): Promise<{ result: T; rounds: number }> {
  let isDone = false;
  let rounds = 0;
  const loops = calls.map(async (call) => {
    for (; !isDone; rounds++) await call();
  });
  const [result] = await Promise.all([work().finally(() => (isDone = true)), ...loops]);
  return { result, rounds };
}

/** The 95th percentile in milliseconds, of a call that is repeated for some seconds. */
async function percentile(call: Call, duration: number): Promise<number> {
  const times: number[] = [];
  for (const end = Date.now() + duration * 1000; Date.now() < end; await setTimeout(100))
    times.push(await millisecondsOf(call));
  return times.sort((one, other) => one - other)[Math.ceil(times.length * 0.95) - 1]!;
}

async function loopsOf({ prepare }: Load, cloud: Cloud, count: number): Promise<Call[]> {
  return Promise.all(Array.from({ length: count }, await prepare(cloud)));
}

/** How long one project's simple GET takes while another runs the API's slowest call in 20 loops. */
async function neighbors(): Promise<Figures> {
  const figures: Figures = [];
  const admin = await connect();
  const [busy, other] = [await newProject(admin), await newProject(admin)];
  for (const [service, load] of Object.entries(loads)) {
    const quick: Call = () => other.request(service, load.quick);
    const loops = await loopsOf(load, busy, 20);
    await quick();
    const idle = await percentile(quick, 5);
    const { result } = await during(loops, () => percentile(quick, seconds));
    const limit = Math.max(1000, 10 * idle);
    figures.push([
      `${service}: GET beside 20 slow loops`,
      `${result} ms; idle ${idle} ms, limit ${limit} ms`,
    ]);
  }
  return figures;
}

/** The CPU milliseconds of the whole machine for creating and deleting a port, with 30 clients. */
async function port(): Promise<number> {
  const loops = await loopsOf(loads.network, await newProject(await connect()), 30);
  const start = busySeconds();
  const { rounds } = await during(loops, () => setTimeout(seconds * 1000));
  return ((busySeconds() - start) * 1000) / rounds;
}

const measure = process.argv[2] === "port" ? port : neighbors;
void measure().then((result) => console.log(JSON.stringify(result)));
