import assert from "node:assert/strict";
import { createHmac, randomUUID } from "node:crypto";
import { before, test, type TestContext } from "node:test";
import { endpoints, secret } from "../support/cloud";
import { connectsFrom, pythonIn } from "../support/in-pod";
import { type Response, send } from "../support/requests";
import {
  type Client,
  clientOf,
  horizonLogin,
  json,
  logIn,
  skylineClient,
  successful,
  type User,
} from "../support/sessions";

let urls: Record<string, string>;
let token: string;
let identity: Client;
before(async () => {
  urls = await endpoints();
  const administrator = { name: "admin", password: (await secret("keystone-admin")).password! };
  ({ token } = await logIn(urls.keystone!, administrator, "admin"));
  identity = clientOf(urls.keystone!, { "x-auth-token": token });
});

type Person = User & { id: string };

/** The key of the test vectors in RFC 6238. */
const key = { text: "12345678901234567890", base32: "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ" };

function currentCode(): string {
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)));
  const hash = createHmac("sha1", key.text).update(counter).digest();
  return `${(hash.readUInt32BE(hash.at(-1)! & 0xf) & 0x7fffffff) % 1_000_000}`.padStart(6, "0");
}

/** A member of a new project, with a TOTP credential. Keystone deletes the credential with its user. */
async function createPerson(context: TestContext, options = {}): Promise<Person> {
  const name = `logins-${randomUUID().slice(0, 8)}`;
  const password = randomUUID();
  const { project } = json(await identity("POST /projects", { body: { project: { name } } }));
  context.after(() => identity(`DELETE /projects/${project.id}`));
  const { user } = json(await identity("POST /users", { body: { user: { name, password, options } } }));
  context.after(() => identity(`DELETE /users/${user.id}`));
  const [member] = json(await identity("GET /roles?name=member")).roles;
  successful(await identity(`PUT /projects/${project.id}/users/${user.id}/roles/${member.id}`));
  const credential = { type: "totp", user_id: user.id, blob: key.base32 };
  successful(await identity("POST /credentials", { body: { credential } }));
  return { id: user.id, name, password };
}

const mfa = { multi_factor_auth_enabled: true, multi_factor_auth_rules: [["password", "totp"]] };

async function statusOf(
  id: string,
  { password, passcode }: { password?: string; passcode?: string },
): Promise<number> {
  const methods = {
    ...(password && { password: { user: { id, password } } }),
    ...(passcode && { totp: { user: { id, passcode } } }),
  };
  const body = { auth: { identity: { methods: Object.keys(methods), ...methods } } };
  return (await send(`${urls.keystone}/auth/tokens`, { body })).status;
}

test("A user with an MFA rule needs the password and the code", async (context) => {
  const { id, password } = await createPerson(context, mfa);
  assert.equal(await statusOf(id, { password }), 401);
  assert.equal(await statusOf(id, { password, passcode: "wrong" }), 401);
  assert.equal(await statusOf(id, { password, passcode: currentCode() }), 201);
});

test("A code alone is not enough, even without an MFA rule", async (context) => {
  const { id, password } = await createPerson(context);
  assert.equal(await statusOf(id, { passcode: currentCode() }), 401);
  assert.equal(await statusOf(id, { password }), 201);
});

test("Horizon asks for the code", async (context) => {
  const { response, submit, headers } = await horizonLogin(urls.horizon!, await createPerson(context, mfa));
  const session = (): Promise<Response> =>
    send(`${urls.horizon}/api/keystone/user-session/`, { headers: headers() });
  const form = response.headers.location!;
  assert.match(form, /^\/auth\/totp\//);
  assert.equal((await session()).status, 401);
  await submit(form, { totp: "wrong" });
  assert.equal((await session()).status, 401);
  await submit(form, { totp: currentCode() });
  assert.equal((await session()).status, 200);
});

test("Skyline, which cannot ask for the code, refuses a user with an MFA rule", async (context) => {
  await skylineClient(urls.skyline!, await createPerson(context));
  await assert.rejects(skylineClient(urls.skyline!, await createPerson(context, mfa)), /401 /);
});

test("Ten wrong passwords in a row lock a person's account until an administrator enables it", async (context) => {
  const { id, password } = await createPerson(context);
  const statusAfter = async (failures: number) => {
    for (let count = 0; count < failures; count++) await statusOf(id, { password: "wrong" });
    return statusOf(id, { password });
  };
  assert.equal(await statusAfter(9), 201);
  assert.equal(await statusAfter(10), 401);
  successful(await identity(`PATCH /users/${id}`, { body: { user: { enabled: true } } }));
  assert.equal(await statusAfter(0), 201);
});

test("The administrator and all service users are exempt from the lockout", async () => {
  const [domain] = json(await identity("GET /domains?name=service")).domains;
  const list = async (filter: string) => json(await identity(`GET /users?${filter}`)).users;
  const [glance] = await list(`domain_id=${domain.id}&name=glance`);
  for (let count = 0; count < 10; count++) await statusOf(glance.id, { password: "wrong" });
  assert.equal(await statusOf(glance.id, await secret("glance-keystone")), 201);

  // Only a cloud with Magnum has its domain.
  const { domains } = json(await identity("GET /domains?name=magnum"));
  const domainAdmins = ["heat", ...domains.map(({ name }) => name)].map(
    (name) => `name=${name}_domain_admin`,
  );
  for (const filter of [`domain_id=${domain.id}`, "name=admin", ...domainAdmins]) {
    const users = await list(filter);
    assert.notDeepEqual(users, [], filter);
    for (const { name, options } of users) assert.equal(options.ignore_lockout_failure_attempts, true, name);
  }
});

const tokenCache = "token-cache-0.token-cache.openstack.svc";

test("Keystone and Horizon can connect to the token cache, and Placement cannot", async () => {
  const workloads = ["keystone-api", "horizon-dashboard", "placement-api"];
  const connects = workloads.map((workload) => connectsFrom(`deployment/${workload}`, tokenCache, 11211));
  assert.deepEqual(await Promise.all(connects), [true, true, false]);
});

test("The token cache serves Keystone, and nobody without the password", async () => {
  const script = `
import memcache, socket, sys, urllib.request
stranger = socket.create_connection((sys.argv[1], 11211))
stranger.sendall(b"get key\\r\\n")
print(stranger.recv(100).decode().strip())
import keystone_cache
client = memcache.Client([sys.argv[1]])
hits = lambda: int(client.get_stats()[0][1]["get_hits"])
before = hits()
urllib.request.urlopen(urllib.request.Request("http://127.0.0.1:5000/v3/auth/catalog", headers={"X-Auth-Token": sys.argv[2]}))
print(hits() > before)`;
  assert.equal(
    await pythonIn("deployment/keystone-api", script, tokenCache, token),
    "CLIENT_ERROR unauthenticated\nTrue",
  );
});
