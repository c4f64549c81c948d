import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { defaultServices } from "../../settings/schema";
import { endpoints, eventually, kubectl, namespace, pulumi, secret, up } from "../support/cloud";
import { createMember, deleteMember, type Member } from "../support/member";
import { addServices, headersOf } from "../support/services";

/* Zaqar, on three servers of Valkey as in `base`. */

const members: Member[] = [];
let owner: Record<string, string>;
let url: string;

const settings = {
  "genestack:services": [...defaultServices, "zaqar"],
  "genestack:zaqar": { replicas: { min: 2, max: 3 } },
};

before(async () => {
  await addServices(["zaqar"], settings);
  members.push(await createMember("sender"), await createMember("stranger"));
  owner = await headersOf(members[0]);
  url = `${(await endpoints()).zaqar}/v2/queues`;
});
after(async () => {
  for (const member of members) await deleteMember(member);
  await up();
});

async function ask(method: string, path: string, body?: object, headers = owner) {
  const request = { method, headers: { ...headers, "client-id": randomUUID() }, body: JSON.stringify(body) };
  const response = await fetch(`${url}${path}`, request);
  const text = await response.text();
  return { status: response.status, ...(response.ok && text ? JSON.parse(text) : {}) };
}

const post = async (body: string) =>
  (await ask("POST", "/work/messages", { messages: [{ body }] })).status === 201;

const bodies = async (headers = owner): Promise<string[]> =>
  (await ask("GET", "/work/messages?include_claimed=true", undefined, headers)).messages.map(
    ({ body }: { body: string }) => body,
  );

test("A message is posted, claimed and deleted, and another project sees nothing", async () => {
  assert.equal((await ask("PUT", "/work", {})).status, 201);
  assert.ok(await post("first"));
  const stranger = await headersOf(members[1]);
  assert.deepEqual((await ask("GET", "", undefined, stranger)).queues, []);
  assert.deepEqual(await bodies(stranger), []);
  assert.equal((await ask("GET", "", undefined, {})).status, 401);

  const { messages } = await ask("POST", "/work/claims", { ttl: 60, grace: 60 });
  assert.equal(messages[0].body, "first");
  assert.equal((await ask("DELETE", messages[0].href.replace("/v2/queues", ""))).status, 204);
  assert.deepEqual(await bodies(), []);
});

// Before the failovers: the primary is still zaqar-store-0, which the rollout replaces last.
test("No acknowledged message is lost while Valkey's password is rotated", async (context) => {
  const replace = "--replace=**RandomPassword::zaqar-store-password";
  const update = pulumi(["up", "--yes", "--skip-preview", replace], settings);
  const send = async () =>
    (await ask("POST", "/rotation/messages", { messages: [{ body: "" }] })).status === 201;
  const acknowledged: boolean[] = [];
  while (!(await Promise.race([update, setTimeout(500)]))) acknowledged.push(await send());
  const { code, stdout, stderr } = await update;
  assert.equal(code, 0, stdout + stderr);
  assert.match(stdout, /replaced/);

  assert.ok(await send());
  const count = acknowledged.filter(Boolean).length + 1;
  const { messages } = await ask("GET", "/rotation/stats");
  context.diagnostic(`${acknowledged.length + 1} sent, ${count} acknowledged, ${messages.total} stored`);
  assert.ok(messages.total >= count);
  const priority = "REDISCLI_AUTH=$PASSWORD valkey-cli config get replica-priority";
  for (const pod of ["zaqar-store-0", "zaqar-store-1", "zaqar-store-2"])
    assert.match(await kubectl("exec", "-n", namespace, pod, "--", "sh", "-c", priority), /^100$/m, pod);
});

const sentinel = (...command: string[]) =>
  kubectl(
    "exec",
    "-n",
    namespace,
    "zaqar-sentinel-0",
    "--",
    "valkey-cli",
    "-p",
    "26379",
    "sentinel",
    ...command,
  );

/** Its pod, by the address of that one's Service. */
async function primary(): Promise<string> {
  const [address] = (await sentinel("get-master-addr-by-name", "primary")).split("\n");
  return kubectl(
    "get",
    "services",
    "-n",
    namespace,
    `--output=jsonpath={.items[?(@.spec.clusterIP=="${address}")].metadata.name}`,
  );
}

test("Nobody gives a sentinel orders without the password", async () => {
  assert.match(await sentinel("failover", "primary"), /NOPERM/);
});

test("Another server takes over from one that answers no more", async (context) => {
  assert.ok(await post("before"));
  const lost = await primary();
  const hang = "REDISCLI_AUTH=$PASSWORD valkey-cli client pause 600000";
  await kubectl("exec", "-n", namespace, lost, "--", "sh", "-c", hang);
  const start = Date.now();
  await eventually("a message is taken", 60, () => post("after"));
  context.diagnostic(`messages waited for ${(Date.now() - start) / 1000} s`);
  assert.notEqual(await primary(), lost);
  // Each other API worker also times out once on its connection to the old primary.
  assert.deepEqual(await eventually("the messages", 30, () => bodies()), ["before", "after"]);
});

test("After all of them were off, the one with the newest messages goes on", async () => {
  const labels = "app.kubernetes.io/name=zaqar,app.kubernetes.io/component in (store, sentinel)";
  await kubectl("delete", "pods", "-n", namespace, "-l", labels, "--grace-period=1");
  await eventually("a message is taken", 180, () => post("later"));
  assert.deepEqual(await bodies(), ["before", "after", "later"]);
});

test("Sentinels are idle afterwards, and have not logged the password", async () => {
  const { password } = await secret("zaqar-store");
  const stats = "REDISCLI_AUTH=$PASSWORD valkey-cli -p 26379 --user sentinel info stats";
  for (const pod of ["zaqar-sentinel-0", "zaqar-sentinel-1", "zaqar-sentinel-2"]) {
    await eventually(`${pod} is idle`, 90, async () =>
      /eventloop_cycles_per_sec:\d\d?\s/.test(
        await kubectl("exec", "-n", namespace, pod, "--", "sh", "-c", stats),
      ),
    );
    assert.ok(!(await kubectl("logs", "-n", namespace, pod)).includes(password!));
  }
});
