// @spoils
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attempt } from "../../lib/run";
import { writeClouds } from "../../local/clouds";
import { objectStore } from "../../local/node/object-store";
import { stackOutputs } from "../../local/stack";
import { type Api, apiAs } from "../support/api";
import { assertVerified } from "../support/ceph";
import { startLoop } from "../support/client-loop";
import { eventually, kubectlJson, mariadb, namespace, secret, sql, up } from "../support/cloud";
import { pythonIn } from "../support/in-pod";
import { blockWith, follow } from "../support/manual";
import { type OwnStore, startOwnStore, useStore } from "../support/object-store";
import { configure, genestack, skipCheckpoints, storeSecret, takeBackup } from "../support/operator";
import { addServices } from "../support/services";

/* The rotation of passwords and keys, with the commands of docs/operate/credentials.md. */

skipCheckpoints();

const step = (text: string) =>
  blockWith("docs/operate/credentials.md", text).replaceAll("--stack base", "--stack aio");
const rotate = (name: string) => follow(step("RandomPassword").replace("NAME", name));

let store: OwnStore;
let oldBackup: string;

before(async () => {
  store = await startOwnStore();
  await useStore(store.objects);
  configure({ backup: { target: { type: "s3", ...objectStore } } });
  await addServices([]);
  oldBackup = await takeBackup();
});

after(() => store?.stop());

/** The generated passwords, by the names of their Secrets. */
async function passwords(): Promise<Record<string, string>> {
  const selector = "--selector=app.kubernetes.io/managed-by=pulumi";
  const { items } = await kubectlJson("get", "secrets", "-n", namespace, selector);
  const generated = items.filter(({ data }) => data?.password);
  return Object.fromEntries(generated.map(({ metadata, data }) => [metadata.name, atob(data.password)]));
}

/** Whether the server behind a Secret accepts a password. Undefined if the Secret is not an account's. */
async function accepts(name: string, password: string): Promise<boolean | undefined> {
  const [, user, kind] = /^(\w+)-(.*)$/.exec(name)!;
  const service = { user_domain_name: "service", project_domain_name: "service", project_name: "service" };
  const logsIn = (credentials: object) =>
    apiAs({ ...credentials, password }).then(
      () => true,
      (error) => {
        assert.match(error.message, /"code": ?401/);
        return false;
      },
    );
  if (kind === "admin") return logsIn({});
  if (kind === "keystone") return logsIn({ ...service, username: user });
  if (kind === "database") return (await mariadb(user, password, "SELECT 1")).code === 0;
  if (kind !== "queue") return undefined;
  const exec = ["exec", "-i", "-n", namespace, "queue-server-0", "-c", "rabbitmq", "--"];
  const command = [...exec, "rabbitmqctl", "authenticate_user", user];
  return (await attempt("kubectl", command, { input: `${password}\n` })).code === 0;
}

for (const name of ["database-glance", "glance-keystone"])
  test(`The rotation of ${name} interrupts only Glance, and only during the update`, async (context) => {
    const loop = await startLoop(500);
    context.after(() => loop.stop());
    await rotate(name);
    const { answered } = loop;
    const failed = [...loop.failed];
    await eventually("more requests", 120, async () => loop.answered > answered + 30);

    assert.deepEqual(loop.failed, failed);
    assert.deepEqual(
      failed.filter((call) => !call.includes("image list")),
      [],
    );
    const times = failed.map((call) => Date.parse(call.split(" ")[0]) / 1000);
    context.diagnostic(`${failed.length} failed requests in ${(times.at(-1) - times[0] || 0).toFixed()} s`);
  });

/** Creates or updates a stack whose wait condition handle needs Heat's domain administrator. */
async function applyStack(api: Api, call: string, handle: string): Promise<string> {
  const resources = { [handle]: { type: "OS::Heat::WaitConditionHandle" } };
  const template = { heat_template_version: "2021-04-16", resources };
  await api("orchestration", call, { template, ...(call.startsWith("POST") && { stack_name: "rotated" }) });
  return eventually("Heat has finished", 120, async () => {
    const [{ id, stack_status, stack_status_reason }] = (await api("orchestration", "GET /stacks")).stacks;
    assert.equal(
      stack_status,
      call.startsWith("POST") ? "CREATE_COMPLETE" : "UPDATE_COMPLETE",
      stack_status_reason,
    );
    return id;
  });
}

async function untilLogIsUploaded(): Promise<void> {
  const now = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
  await eventually("a later part of the log", 120, async () => {
    const list = await genestack("backup", "list", "--json");
    return [...list.matchAll(/"until": "(\w+)"/g)].some(([, until]) => until > now);
  });
}

test("All passwords are replaced in one update", async (context) => {
  const stack = await applyStack(await apiAs(), "POST /stacks", "first");
  const old = await passwords();

  await rotate("*");

  writeClouds(await stackOutputs({ name: "aio", env: process.env as Record<string, string> }));

  await context.test("only the new ones are accepted", async () => {
    const current = await passwords();
    assert.ok(["keystone-admin", "nova-queue", "backup-database"].every((name) => name in old));
    for (const [name, password] of Object.entries(old)) {
      assert.ok(current[name] !== password, `${name} is unchanged`);
      assert.notEqual(await accepts(name, password), true, `the old ${name}`);
      assert.notEqual(await accepts(name, current[name]), false, `the new ${name}`);
    }
  });

  await context.test("the cloud works, and an existing Heat stack can be updated", async () => {
    await assertVerified();
    await applyStack(await apiAs(), `PUT /stacks/rotated/${stack}`, "second");
  });

  await context.test("the binary log is still uploaded", untilLogIsUploaded);

  await context.test("the next update changes nothing", async () => {
    assert.deepEqual(Object.keys(await up()), ["unchanged"]);
  });
});

test("The new passwords still work after a restore of a backup that has the old ones", async () => {
  await genestack("restore", oldBackup, "--stack", "aio", "--yes");

  for (const [name, password] of Object.entries(await passwords()))
    assert.notEqual(await accepts(name, password), false, name);
  await assertVerified();
});

test("The binary log is uploaded with new S3 keys after its pod is restarted", async () => {
  await useStore(await store.rotateKeys({ escaped: false }));

  const restarted = await follow(step("xargs").replace("SECRET", objectStore.secret));

  assert.equal(restarted.trim(), "deployment.apps/backup-log restarted");
  await untilLogIsUploaded();
});

test("A new KEK wraps the keys of existing projects, whose secrets stay readable", async () => {
  const keks = async () => (await secret("barbican-kek"))["kek.conf"].match(/^kek = .*$/gm)!;
  const read = await storeSecret("before");
  const old = await keks();

  await follow(step("rewrap_pkek"));

  assert.deepEqual((await keks()).slice(1), old);
  assert.equal(await read(), "before");
  const wrapped = (await sql("SELECT plugin_meta FROM barbican.kek_data")).trim().split("\n");
  const unwrap = `
import sys
from barbican.plugin.crypto.simple_crypto import CONF, fernet
first = fernet.Fernet(CONF.simple_crypto_plugin.kek[0])
print(len([first.decrypt(key) for key in sys.argv[1:]]))`;
  assert.equal(await pythonIn("deployment/barbican-api", unwrap, ...wrapped), `${wrapped.length}`);
});
