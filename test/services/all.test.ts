import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, test } from "node:test";
import { run } from "../../local/run";
import { versions } from "../../releases/versions";
import type { ServiceName } from "../../settings/schema";
import { inNewPage, openBrowser, screenshot } from "../support/browser";
import { endpoints, eventually, openstack, secret } from "../support/cloud";
import { logIntoHorizon, logIntoSkyline } from "../support/dashboards";
import { headersOf } from "../support/services";

/* All 21 services in one cloud, each asked something for which it needs Keystone and its own data. */

let urls: Record<string, string>;
let headers: Record<string, string>;

before(async () => {
  urls = await endpoints();
  headers = { ...(await headersOf()), "client-id": randomUUID() };
});

/** Path, and what the answer has. */
const calls: Record<Exclude<ServiceName, "ceilometer" | "horizon" | "skyline">, [string, RegExp]> = {
  keystone: ["/users", /"freezer"/],
  glance: ["/v2/images", /"tiny"/],
  placement: ["/resource_providers", /"generation"/],
  barbican: ["/v1/secrets", /"total"/],
  cinder: ["/v3/types", /"volume_types"/],
  neutron: ["/v2.0/networks", /"external"/],
  nova: ["/v2.1/flavors", /"m1.tiny"/],
  heat: ["/v1/PROJECT/stacks", /"stacks"/],
  designate: ["/v2/pools", /"ns\.genestack\.test\."/],
  octavia: ["/v2/lbaas/loadbalancers", /"loadbalancers"/],
  masakari: ["/v1/PROJECT/segments", /"nodes"/],
  magnum: ["/v1/mservices", /"magnum-conductor"/],
  ironic: ["/v1/nodes", /"nodes"/],
  gnocchi: ["/v1/resource_type", /"instance"/],
  cloudkitty: ["/v1/rating/modules", /"hashmap"/],
  zaqar: ["/v2/queues", /"queues"/],
  blazar: ["/v1/leases", /"leases"/],
  freezer: ["/v2/PROJECT/jobs", /"jobs"/],
};

test("Every API answers who has a token, and nobody else", async (context) => {
  const { id } = await openstack("project", "show", "admin");
  for (const [service, [path, expected]] of Object.entries(calls))
    await context.test(service, async () => {
      const url = `${urls[service]}${path.replace("PROJECT", id)}`;
      assert.match(await (await fetch(url, { headers })).text(), expected);
      assert.equal((await fetch(url)).status, 401);
    });
});

test("Ceilometer tells Gnocchi of a new volume", async () => {
  const { id } = await openstack("volume", "create", "--size", "1", "noticed");
  await eventually(
    "it is known",
    120,
    async () => (await fetch(`${urls.gnocchi}/v1/resource/volume/${id}`, { headers })).ok,
  );
  await eventually(
    "it is made",
    60,
    async () => (await openstack("volume", "show", id)).status === "available",
  );
  await run("openstack", ["volume", "delete", id]);
});

test("Each runs at the release of the table, as its pods say", async () => {
  const found: { name: string; release?: string }[] = JSON.parse(
    await run("genestack", ["versions", "--stack", "aio", "--json"]),
  );
  const releases = found.flatMap(({ name, release }) => (release ? [[name, release]] : []));
  assert.deepEqual(Object.fromEntries(releases), versions);
});

test("Heat has resource types of the further services", async () => {
  const types = JSON.stringify(await openstack("orchestration", "resource", "type", "list"));
  for (const type of [
    "Designate::Zone",
    "Octavia::LoadBalancer",
    "Magnum::Cluster",
    "Ironic::Port",
    "Zaqar::Queue",
    "Blazar::Lease",
  ])
    assert.ok(types.includes(`"OS::${type}"`), type);
});

/** Path of a panel -> what it shows once it has loaded. */
const panels = {
  horizon: {
    "/project/dnszones/": "Create Zone",
    "/project/load_balancer/": "Create Load Balancer",
    "/project/clusters": "Create Cluster",
    "/admin/ironic/": "Enroll Node",
    "/masakaridashboard/segments/": "Create Segment",
  },
  skyline: {
    "/network/dns/zones": "Create Zone",
    "/network/load-balancers": "Create Loadbalancer",
    "/container-infra/clusters": "Create Cluster",
    "/compute/baremetal-node-admin": "Create Node",
    "/ha/segments-admin": "Create Segment",
  },
};

for (const [dashboard, logIn] of [
  ["horizon", logIntoHorizon],
  ["skyline", logIntoSkyline],
] as const)
  test(`${dashboard} has panels of further services`, async (context) => {
    const browser = await openBrowser();
    context.after(() => browser.close());
    const { password } = await secret("keystone-admin");
    await inNewPage(browser, async (page) => {
      await logIn(page, urls[dashboard]!, { user: "admin", password: password! });
      for (const [path, text] of Object.entries(panels[dashboard])) {
        await page.goto(`${urls[dashboard]}${path}`);
        await page
          .waitForFunction(`document.body.innerText.includes("${text}")`)
          .finally(() => screenshot(page, `${dashboard}${path.replaceAll("/", "-")}`));
      }
    });
  });
