import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { after, before, test } from "node:test";
import { layerOf } from "../../images/archive";
import { debianImage } from "../../images/debian-image";
import { pythonImage } from "../../images/definitions";
import { run } from "../../lib/run";
import { authorityFile } from "../../local/authorities";
import { endpoints, eventually, up } from "../support/cloud";
import { testLock } from "../support/locks";
import { as, createMember, deleteMember, type Member, tryAs } from "../support/member";
import { addServices } from "../support/services";

/* Freezer's agent, in a server of a plain member, saves a folder and brings it back. */

const name = "saved";
const folder = mkdtempSync(join(tmpdir(), "genestack-freezer-"));
const key = join(folder, "key");
/** This machine, on the network `external`. */
const machine = "172.24.4.1";
let member: Member;
let address: string;

/** The guest has no Python: it gets a Debian with the agent, as a folder. */
const agent = pythonImage({
  reference: "genestack.local/freezer-agent:16.0",
  packages: [],
  python: testLock("freezer-16.0"),
  scripts: [],
});

const options = [
  "-i",
  key,
  "-o",
  "StrictHostKeyChecking=no",
  "-o",
  "UserKnownHostsFile=/dev/null",
  "-o",
  "ConnectTimeout=10",
];
const inServer = (script: string) =>
  run("ssh", [...options, `root@${address}`, "sh -e"], { input: script, timeout: 600 });

async function startServer(): Promise<void> {
  await run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", key]);
  await as(member, "keypair", "create", "--public-key", `${key}.pub`, name);
  await as(member, "security", "group", "rule", "create", "--protocol", "tcp", "default");
  const what = ["--image", "tiny", "--flavor", "m1.tiny", "--network", "external", "--key-name", name];
  await as(member, "server", "create", ...what, "--wait", name);
  [address] = (await as(member, "server", "show", name)).addresses.external;
  await eventually("a log-in", 180, () => inServer("echo here"));
}

async function installAgent(): Promise<void> {
  const archive = await debianImage(agent);
  const extract = ["--extract", "--to-stdout", "--occurrence", "--file", archive, await layerOf(archive)];
  const files = createServer({ allowHalfOpen: true }, (client) =>
    spawn("tar", extract).stdout.pipe(client),
  ).listen(8090, machine);
  await inServer(`mkdir /debian; nc ${machine} 8090 </dev/null | tar -x -C /debian`).finally(() =>
    files.close(),
  );
}

async function startScheduler(): Promise<void> {
  const { keystone, freezer } = await endpoints();
  const hosts = [keystone!, freezer!].map((url) => new URL(url).hostname);
  // Servers reach this machine, and nothing behind it. A deleted one closes no connection.
  createServer((client) => pipeline(client.unref(), connect(443, hosts[0]).unref(), client, () => {}))
    .listen(443, machine)
    .unref();
  const env = {
    ...member.env,
    OS_CACERT: "/authority.crt",
    PATH: "/var/lib/openstack/bin:/usr/bin:/usr/sbin",
  };
  await inServer(`
    cd /debian
    mkdir data jobs store
    mount -t proc proc proc
    echo ${machine} ${hosts.join(" ")} >etc/hosts
    echo '${readFileSync(authorityFile, "utf8")}' >authority.crt
    export ${Object.entries(env)
      .map((pair) => pair.join("="))
      .join(" ")}
    setsid chroot . freezer-scheduler --no-daemon --interval 5 --conf /jobs --client-id ${name} start >/var/log/freezer 2>&1 &`);
}

before(async () => {
  await addServices(["freezer"]);
  member = await createMember(name);
  await startServer();
  await installAgent();
  await startScheduler();
  await eventually("it has registered", 600, async () =>
    (await as(member, "backup", "client", "list")).some((client: object) =>
      Object.values(client).includes(name),
    ),
  );
});
after(async () => {
  await tryAs(member, "server", "delete", "--wait", name);
  await deleteMember(member);
  await up();
  rmSync(folder, { recursive: true });
});

/** Has the agent do something, and waits until it has. */
async function job(action: Record<string, string>): Promise<void> {
  const file = join(folder, `${action.action}.json`);
  const common = { mode: "fs", storage: "local", container: "/store", backup_name: "data" };
  const job = {
    description: action.action,
    job_schedule: {},
    job_actions: [{ freezer_action: { ...common, ...action } }],
  };
  writeFileSync(file, JSON.stringify(job));
  await run("openstack", ["backup", "job", "create", "--client", name, "--file", file], { env: member.env });
  const result = await eventually(`${action.action} ends`, 420, async () => {
    const jobs = await as<Record<string, string>[]>(member, "backup", "job", "list");
    return jobs.find(({ Description }) => Description === action.action)?.Result;
  }).catch(String);
  assert.equal(result, "success", await inServer("tail -n 30 /var/log/freezer"));
}

test("A folder that was saved comes back as it was", async () => {
  const inFolder = (script: string) => inServer(`cd /debian/data; ${script}`);
  const checksums = await inFolder("head -c 1000000 /dev/urandom >picture; seq 1000 >letter; sha256sum *");
  await job({ action: "backup", path_to_backup: "/data" });
  await inFolder("rm picture letter");
  await job({ action: "restore", restore_abs_path: "/data" });
  assert.equal(await inFolder("sha256sum *"), checksums);
});
