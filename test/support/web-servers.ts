import { run } from "../../lib/run";
import { eventually } from "./cloud";
import { as, type Member, tryAs } from "./member";

/* Two servers of a project that say their names over HTTP, and a load balancer `web` before them. */

const names = ["one", "two"];

export async function createWebServers(member: Member): Promise<void> {
  await as(member, "network", "create", "net");
  await as(member, "subnet", "create", "--network", "net", "--subnet-range", "10.2.0.0/24", "sub");
  await as(member, "router", "create", "--external-gateway", "external", "router");
  await run("openstack", ["router", "add", "subnet", "router", "sub"], { env: member.env });
  await as(member, "security", "group", "rule", "create", "--protocol", "tcp", "default");
  for (const name of names) {
    const what = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "net"];
    await as(member, "server", "create", ...what, "--wait", name);
  }
}

export async function deleteWebServers(member: Member): Promise<void> {
  await tryAs(member, "loadbalancer", "delete", "--cascade", "--wait", "web");
  for (const name of names) await tryAs(member, "server", "delete", "--wait", name);
  for (const { ID } of await as<{ ID: string }[]>(member, "floating", "ip", "list"))
    await tryAs(member, "floating", "ip", "delete", ID);
  await tryAs(member, "router", "remove", "subnet", "router", "sub");
  await tryAs(member, "router", "delete", "router");
  await tryAs(member, "network", "delete", "net");
}

/** Gives the load balancer a listener and a pool with both servers; returns its floating address. */
export async function balance(
  member: Member,
  protocol: string,
  algorithm: string,
  monitor: string[] = [],
): Promise<string> {
  const create = (what: string, ...args: string[]) =>
    as(member, "loadbalancer", what, "create", "--wait", ...args);
  await create("listener", "--name", "web", "--protocol", protocol, "--protocol-port", "80", "web");
  await create(
    "pool",
    "--name",
    "web",
    "--protocol",
    protocol,
    "--lb-algorithm",
    algorithm,
    "--listener",
    "web",
  );
  const times = ["--delay", "3", "--timeout", "3", "--max-retries", "2"];
  await create("healthmonitor", "--type", protocol, ...times, ...monitor, "web");
  for (const name of names) {
    const { addresses } = await as(member, "server", "show", name);
    const where = ["--subnet-id", "sub", "--address", addresses.net[0], "--protocol-port", "80"];
    await create("member", "--name", name, ...where, "web");
  }
  const { vip_port_id: port } = await as(member, "loadbalancer", "show", "web");
  const floating = await as(member, "floating", "ip", "create", "--port", port, "external");
  return floating.floating_ip_address;
}

/** Who answers, when so many clients ask one after the other; nobody counts as well. */
export async function answering(address: string, clients = 16): Promise<string[]> {
  const found: string[] = [];
  for (let client = 0; client < clients; client++) {
    // A connection of its own, by whose port OVN chooses.
    const headers = { connection: "close" };
    const answer = await fetch(`http://${address}/`, { headers, signal: AbortSignal.timeout(3000) }).then(
      (response) => response.text(),
      () => "nobody",
    );
    found.push(/^hello from (\w+)/.exec(answer)?.[1] ?? answer);
  }
  return found;
}

export const answerFrom = (address: string, seconds: number, ...expected: string[]) =>
  eventually(`${expected.join(" and ")} answer`, seconds, async () => {
    const found = new Set(await answering(address));
    return [...found].sort().join() === expected.join();
  });
