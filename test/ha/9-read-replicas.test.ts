// @needs empty-cluster
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { before, beforeEach, test } from "node:test";
import { parse } from "yaml";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { sleep } from "../../local/node/process";
import { servicesOverlay } from "../../local/services-overlay";
import { up } from "../../local/up";
import { type Api, apiAs } from "../support/api";
import { eventually, kubectl, namespace, secret } from "../support/cloud";
import { allPodsAreReady, databasePods, killPods, primary } from "../support/ha/cluster";
import { boot } from "../support/ha/instances";
import { failures, loop } from "../support/ha/loop";
import { counterOf } from "../support/ha/one-server";
import { connector, connectTo } from "../support/ha/writer";

let api: Api;
let password: string;
let instance: string;

before(async () => {
  const services = ["keystone", "glance", "placement", "neutron", "nova", "cinder", "heat"];
  const { config } = parse(readFileSync(`${project}/local/stacks/Pulumi.base.yaml`, "utf8"));
  // The 10 s below are for the default interval of the health checks.
  delete config["genestack:database"].proxy;
  const overlay = servicesOverlay(services, {
    ...config,
    "genestack:release": "2026.1",
    "genestack:nodeCertificates": true,
  });
  Object.assign(process.env, await up({ stack: "base", cluster: "local", overlay }));
  password = (await secret("database-root")).password!;
  await connector("database-primary");
});

beforeEach(async () => {
  await eventually("all pods are ready", 600, allPodsAreReady);
  api = await apiAs();
});

async function readers() {
  const writer = await primary();
  return (await databasePods()).filter(({ metadata }) => metadata.name !== writer);
}

const total = async (pods: any[], counter: string) =>
  (await Promise.all(pods.map(({ status }) => counterOf(status.podIP, password, counter)))).reduce(
    (sum, count) => sum + count,
  );

test("Instances in cell0 and in cell1 are each listed once", async () => {
  instance = await boot(api, 1, "ACTIVE");
  // More cores than a node of the fake driver has.
  const unscheduled = await boot(api, 8, "ERROR");
  const { servers } = await api("compute", "GET /servers");
  for (const id of [instance, unscheduled])
    assert.equal(servers.filter((one: any) => one.id === id).length, 1);
});

const lists = Object.entries({
  identity: "GET /projects",
  image: "GET /v2/images",
  placement: "GET /resource_providers",
  network: "GET /v2.0/networks",
  compute: "GET /servers/detail",
  "block-storage": "GET /volumes/detail",
  orchestration: "GET /stacks",
});

test("Under a list-heavy load, the replicas serve at least half of all SELECTs", async (context) => {
  const groups = [await readers(), await databasePods()];
  const selects = () => Promise.all(groups.map((pods) => total(pods, "Com_select")));
  const start = await selects();
  for (let round = 0; round < 100; round++) await Promise.all(lists.map(([type, call]) => api(type, call)));
  const [onReaders, all] = (await selects()).map((count, index) => count - start[index]!);
  context.diagnostic(`${onReaders} of ${all} SELECTs`);
  assert.ok(onReaders! >= all! / 2);
});

test("A read waits for a replica that lags", async () => {
  const paused = await Promise.all((await readers()).map(({ status }) => connectTo(status.podIP, password)));
  const writer = await (await connector("database-primary"))();
  const id = randomUUID();
  for (const reader of paused) await reader.query("FLUSH TABLES WITH READ LOCK");
  await writer.query("INSERT INTO keystone.region (id, description, extra) VALUES (?, '', '{}')", [id]);
  const read = api("identity", `GET /regions/${id}`);
  try {
    assert.equal(await Promise.race([read, sleep(3).then(() => "waits")]), "waits");
  } finally {
    await Promise.all([writer, ...paused].map((connection) => connection.end()));
  }
  assert.equal((await read).region.id, id);
});

/** Takes down the pod's interface: as on a lost node, nothing closes its connections. */
async function disconnect(pod: string): Promise<void> {
  const link = await kubectl(
    "exec",
    "-n",
    namespace,
    pod,
    "-c",
    "mariadb",
    "--",
    "readlink",
    "/proc/self/ns/net",
  );
  const processes = await run("ps", ["-C", "mariadbd", "-o", "pid=,netns="]);
  const [, pid] = new RegExp(`(\\d+) +${/\d+/.exec(link)![0]}`).exec(processes)!;
  await run("nsenter", [`--target=${pid}`, "--net", "ip", "link", "set", "eth0", "down"]);
}

test("Losing a replica fails no call after 10 s", async (context) => {
  const pod = (await readers())[0].metadata.name;
  const clients = lists.map(([type, call]) => loop(type, 1000, () => api(type, call)));
  await sleep(15);
  await disconnect(pod);
  const lost = Date.now();
  await sleep(60);
  await killPods(pod);
  await sleep(10);
  await eventually("the replica is back", 600, allPodsAreReady);
  await Promise.all(clients.map(({ stop }) => stop()));
  const calls = clients.flatMap((client) => client.calls);
  const slowest = Math.max(...calls.map(({ start, end }) => end - start));
  context.diagnostic(
    `${calls.filter(({ error }) => error).length} of ${calls.length} failed; slowest: ${slowest} ms`,
  );
  assert.deepEqual(
    clients.flatMap((client) => failures(client, lost + 10_000)),
    [],
  );
});

/** Each creates something with that name, and returns the path to read it from. Names in a query bypass Keystone's cache. */
const creates: Record<string, (name: string) => Promise<string>> = {
  identity: async (name) => {
    await api("identity", "POST /groups", { group: { name, description: `${name}!` } });
    return `/groups?name=${name}`;
  },
  image: async (name) => (await api("image", "POST /v2/images", { name: `${name}!` })).self,
  placement: async (uuid) => {
    await api("placement", "POST /resource_providers", { uuid, name: `${uuid}!` });
    return `/resource_providers/${uuid}`;
  },
  network: async (name) => {
    const created = await api("network", "POST /v2.0/address-scopes", {
      address_scope: { name: `${name}!`, ip_version: 4 },
    });
    return `/v2.0/address-scopes/${created.address_scope.id}`;
  },
  compute: async (name) => {
    await api("compute", `PUT /servers/${instance}/tags`, { tags: [`${name}!`] });
    return `/servers/${instance}/tags`;
  },
  "block-storage": async (name) => {
    const created = await api("block-storage", "POST /qos-specs", { qos_specs: { name: `${name}!` } });
    return `/qos-specs/${created.qos_specs.id}`;
  },
  orchestration: async (name) => {
    const created = await api("orchestration", "POST /software_configs", {
      name: `${name}!`,
      config: "true",
    });
    return `/software_configs/${created.software_config.id}`;
  },
};

async function createAndRead(type: string, pairs: number): Promise<void> {
  for (let pair = 0; pair < pairs; pair++) {
    const name = randomUUID();
    const read = await api(type, `GET ${await creates[type]!(name)}`);
    // The mark tells the stored name from one in a link that repeats the request.
    assert.match(JSON.stringify(read), new RegExp(`${name}!`));
  }
}

test("1,000 create-then-read pairs per service see no stale read, and no replica takes a write", async () => {
  const writes = async () => total(await readers(), "wsrep_replicated");
  const start = await writes();
  const pairs = Object.keys(creates).flatMap((type) => {
    // Each of Heat's calls waits for its engine.
    const clients = type === "orchestration" ? 4 : 1;
    return Array.from({ length: clients }, () => createAndRead(type, 1000 / clients));
  });
  await Promise.all(pairs);
  assert.equal(await writes(), start);
});
