import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { attempt, run } from "../lib/run";
import type { Node } from "./node/node";

/*
 * Until servers were real on the local cluster, they were rows in Nova's database, of its fake driver. Such a cloud is taken
 * over with its nodes; its servers are named, for nobody can start them.
 */

/** Whether the cloud that runs has the fake driver: a nova-compute, and no libvirt beside it. */
export async function hasFakeDriver(env: Record<string, string>): Promise<boolean> {
  const args = ["get", "daemonsets", "--namespace=openstack", "--output=name"];
  const stdout = await run("kubectl", args, { env });
  return /\/nova-compute$/m.test(stdout) && !/\/nova-libvirt$/m.test(stdout);
}

/** Says which servers there were, and what becomes of them; gives the nodes the identity and the name that Nova knows them by. */
export async function leaveFakeDriver(nodes: Node[], env: Record<string, string>): Promise<void> {
  await nameServers(env);
  for (const node of nodes) {
    const put = (file: string, text: string) => {
      const path = node.isolated ? join(node.folder, "own", file) : file;
      mkdirSync(dirname(path), { recursive: true });
      if (!existsSync(path)) writeFileSync(path, text);
    };
    put("/var/lib/nova/compute_id", await fakeIdentity(node.name));
    put("/var/lib/libvirt/node-name", node.name);
  }
}

/** Servers that nobody can name do not keep a cloud from its update, which may be what mends it. */
async function nameServers(env: Record<string, string>): Promise<void> {
  const list = ["server", "list", "--all-projects", "--no-name-lookup", "--format=json"];
  const { code, stdout, stderr } = await attempt("openstack", list, { env, timeout: 300 });
  if (code !== 0) {
    const [why] = stderr.trim().split("\n").slice(-1);
    console.log(`  cannot list the instances (${why}); any existing ones will be in state ERROR`);
    return;
  }
  const servers = JSON.parse(stdout) as { ID: string; Name: string }[];
  if (servers.length === 0) return;
  console.log("  these instances of the fake driver will be in state ERROR:");
  for (const { ID, Name } of servers) console.log(`    ${ID} ${Name}`);
  console.log(
    "  `openstack server rebuild --image IMAGE ID` turns one into a real instance with the same IP addresses",
  );
}

/** nova.virt.fake.PredictableNodeUUIDDriver. */
const fakeIdentity = (name: string): Promise<string> =>
  run("python3", ["-c", "import sys, uuid; print(uuid.uuid5(uuid.NAMESPACE_DNS, sys.argv[1]))", name]);

/** Open vSwitch goes on as it was until someone deletes its pods; as it was, servers would have no TCP. */
export async function renewOpenvswitch(env: Record<string, string>): Promise<void> {
  const pods = ["pods", "--namespace=openstack", "--selector=app.kubernetes.io/component=vswitchd"];
  await run("kubectl", ["delete", ...pods, "--interactive=false"], { env });
}
