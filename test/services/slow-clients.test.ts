import assert from "node:assert/strict";
import { before, test, type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Endpoint } from "../../components/service/definition";
import { addresses } from "../../settings/addresses";
import { endpoints, secret } from "../support/cloud";
import { send } from "../support/requests";
import { type ApiSession, clientOf, horizonHeaders, json, logIn, type User } from "../support/sessions";
import { type SlowRequest, trickle } from "../support/slow-request";

const MiB = 2 ** 20;
const spaces = Buffer.alloc(2 * MiB, " ");

let urls: Record<string, string>;
let administrator: User;
let session: ApiSession;
before(async () => {
  urls = await endpoints();
  administrator = { name: "admin", password: (await secret("keystone-admin")).password! };
  session = await logIn(urls.keystone!, administrator, "admin");
});

/** Starts 20 clients, which are aborted after the test. */
function twenty(context: TestContext, start: (index: number) => SlowRequest): SlowRequest[] {
  const clients = Array.from({ length: 20 }, (_, index) => start(index));
  context.after(() => clients.forEach(({ abort }) => abort()));
  return clients;
}

/** Asserts that another client is served while all of these are still sending. */
async function othersAreServed(url: string, clients: SlowRequest[]): Promise<void> {
  const ended = Promise.race(clients.map(({ response }) => response.then(({ status }) => status, String)));
  await Promise.all(clients.map(({ started }) => started));
  // Time for the requests to pass the gateway.
  await setTimeout(1000);
  const response = await Promise.race([send(url), setTimeout(2000)]);
  assert.ok(response, `${url} did not respond within 2 s`);
  assert.ok(response.status < 429, `${url}: status ${response.status}`);
  assert.equal(await Promise.race([ended, setTimeout(0, "sending")]), "sending");
}

/** Through the gateway, or at a NodePort, as Keystone is. */
function originOf({ host, nodePort }: Endpoint): string {
  const { hostname, port } = new URL(urls.keystone!);
  return port ? `http://${hostname}:${nodePort}` : `https://${hostname.replace(/^[^.]+/, host)}`;
}

/** Paths that reach a dashboard's workers. For an API, the root does. */
const paths: Record<string, string> = {
  horizon: "/auth/login/",
  skyline: "/api/openstack/skyline/api/v1/contrib/regions",
};

for (const [service, workloads] of Object.entries(addresses))
  for (const [workload, address] of Object.entries(workloads).filter(([name]) => name !== "novncproxy"))
    test(`${service}-${workload} responds within 2 s while clients trickle small, large and chunked bodies`, async (context) => {
      const url = `${originOf(address)}${paths[service] ?? "/"}`;
      // An API's first request may load further modules.
      await send(url);
      const kinds = [
        { size: 1000, head: 10 },
        { size: 80_000, head: 70_000 },
        { size: 80_000, head: 10, chunked: true },
      ];
      const clients = kinds.flatMap(({ size, head, chunked }) =>
        twenty(context, (index) =>
          trickle(url, spaces.subarray(0, size), head, {
            chunked,
            headers: index % 2 === 0 ? { "x-auth-token": session.token } : {},
          }),
        ),
      );
      await othersAreServed(url, clients);
    });

test("A body that pauses for 6 s is accepted", async () => {
  const auth = { identity: { methods: ["token"], token: { id: session.token } } };
  const body = Buffer.from(JSON.stringify({ auth }).padStart(80_000));
  // The last byte never trickles.
  const clients = [false, true].map((chunked) =>
    trickle(`${urls.keystone}/auth/tokens`, body, body.length - 1, { chunked }),
  );
  await setTimeout(6000);
  for (const { finish } of clients) assert.equal((await finish()).status, 201);
});

const statusesOf = async (clients: SlowRequest[]): Promise<number[]> => [
  ...new Set(await Promise.all(clients.map(async ({ response }) => (await response).status))),
];

test(
  "Glance streams an upload of any size, and refuses slow anonymous ones at once",
  { timeout: 120_000 },
  async (context) => {
    const token = { "x-auth-token": session.token };
    const glance = clientOf(`${urls.glance}/v2`, token);
    const { id } = json(
      await glance("POST /images", { body: { disk_format: "raw", container_format: "bare" } }),
    );
    context.after(() => glance(`DELETE /images/${id}`));
    // More than the proxy would spool.
    const data = Buffer.alloc(129 * MiB, "image");
    const upload = (headers = {}) =>
      trickle(`${urls.glance}/v2/images/${id}/file`, data, 1000, {
        method: "PUT",
        headers: { "content-type": "application/octet-stream", ...headers },
      });

    // In all, more than Glance has slots for uploads.
    for (let round = 0; round < 4; round++)
      assert.deepEqual(await statusesOf(twenty(context, () => upload())), [401]);

    const slow = upload(token);
    await othersAreServed(urls.glance!, [slow]);
    assert.equal((await slow.finish()).status, 204);
    assert.equal(json(await glance(`GET /images/${id}`)).size, data.length);
  },
);

test(
  "Horizon refuses slow anonymous uploads at once, and serves others during those of its users",
  { timeout: 120_000 },
  async (context) => {
    const uploads = (headers = {}) =>
      twenty(context, () =>
        trickle(`${urls.horizon}/api/glance/images/`, spaces, 1000, {
          headers: { "content-type": "multipart/form-data; boundary=part", ...headers },
        }),
      );
    assert.deepEqual(await statusesOf(uploads()), [401]);
    await othersAreServed(
      `${urls.horizon}/auth/login/`,
      uploads(await horizonHeaders(urls.horizon!, administrator)),
    );
  },
);
