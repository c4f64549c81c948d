import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { settingsOf } from "../../cli/images/stack";
import { run } from "../../lib/run";
import { versions } from "../../releases/versions";
import type { ServiceName } from "../../settings/schema";
import { screenshot, waitForRow } from "../support/browser";
import { endpoints, eventually, openstack } from "../support/cloud";
import { asAdministrator } from "../support/dashboards";
import { headersOf } from "../support/services";

/* All 21 services in one cloud, each asked something for which it needs Keystone and its own data. */

let urls: Record<string, string>;
let headers: Record<string, string>;
let externalNetwork: string;
let clusterImage: string;

before(async () => {
  urls = await endpoints();
  headers = { ...(await headersOf()), "client-id": randomUUID(), "x-openstack-ironic-api-version": "1.80" };
  externalNetwork = (await openstack("network", "show", "external")).id;
  const body = JSON.stringify({ name: "cluster-image", os_distro: "fedora-coreos" });
  clusterImage = (
    (await (await fetch(`${urls.glance}/v2/images`, { method: "POST", headers, body })).json()) as any
  ).id;
});

interface Collection {
  path: string;
  /** Creates an item with a name in it. */
  item: (name: string) => object;
  /** Default: POST to the collection. */
  put?: true;
}

const collections: Record<Exclude<ServiceName, "ceilometer" | "horizon" | "skyline">, Collection> = {
  keystone: { path: "/groups", item: (name) => ({ group: { name } }) },
  glance: { path: "/v2/images", item: (name) => ({ name, visibility: "private" }) },
  placement: { path: "/resource_providers", item: (name) => ({ name }) },
  barbican: { path: "/v1/secrets", item: (name) => ({ name }) },
  cinder: { path: "/v3/qos-specs", item: (name) => ({ qos_specs: { name } }) },
  neutron: { path: "/v2.0/security-groups", item: (name) => ({ security_group: { name } }) },
  nova: { path: "/v2.1/os-aggregates", item: (name) => ({ aggregate: { name } }) },
  heat: {
    path: "/v1/PROJECT/stacks",
    item: (name) => ({ stack_name: name, template: { heat_template_version: "2018-08-31" } }),
  },
  designate: { path: "/v2/zones", item: (name) => ({ name: `${name}.example.`, email: "dns@example.org" }) },
  octavia: {
    path: "/v2/lbaas/loadbalancers",
    item: (name) => ({ loadbalancer: { name, vip_network_id: externalNetwork } }),
  },
  masakari: {
    path: "/v1/PROJECT/segments",
    item: (name) => ({ segment: { name, recovery_method: "auto", service_type: "compute" } }),
  },
  magnum: {
    path: "/v1/clustertemplates",
    item: (name) => ({
      name,
      coe: "kubernetes",
      image_id: clusterImage,
      external_network_id: "external",
      flavor_id: "m1.tiny",
      master_flavor_id: "m1.tiny",
    }),
  },
  ironic: { path: "/v1/nodes", item: (name) => ({ name, driver: "fake-hardware" }) },
  gnocchi: { path: "/v1/resource/generic", item: (id) => ({ id }) },
  cloudkitty: { path: "/v1/rating/module_config/hashmap/groups", item: (name) => ({ name }) },
  zaqar: { path: "/v2/queues", item: () => ({}), put: true },
  blazar: {
    path: "/v1/leases",
    item: (name) => ({
      name,
      start_date: "2099-01-01 00:00",
      end_date: "2099-01-02 00:00",
      reservations: [],
      events: [],
    }),
  },
  freezer: {
    path: "/v2/PROJECT/clients",
    item: (name) => ({ client_id: name, hostname: name, uuid: randomUUID().replaceAll("-", "") }),
  },
};

test("Every API stores an item and lists it, and refuses a request without a token", async (context) => {
  const { id } = await openstack("project", "show", "admin");
  for (const [service, { path, item, put }] of Object.entries(collections))
    await context.test(service, async () => {
      const url = `${urls[service]}${path.replace("PROJECT", id)}`;
      const name = `item-${randomUUID().slice(0, 8)}`;
      const request = { method: put ? "PUT" : "POST", headers, body: JSON.stringify(item(name)) };
      const written = await fetch(put ? `${url}/${name}` : url, request);
      assert.ok(written.ok, `${written.status} ${await written.text()}`);
      assert.match(await (await fetch(url, { headers })).text(), new RegExp(name));
      assert.equal((await fetch(url)).status, 401);
    });
});

/** Path, and what the deployment has put there. */
const deployed: Partial<Record<ServiceName, [string, RegExp]>> = {
  keystone: ["/users", /"freezer"/],
  glance: ["/v2/images", /"tiny"/],
  cinder: ["/v3/types", /"files"/],
  neutron: ["/v2.0/networks", /"external"/],
  nova: ["/v2.1/flavors", /"m1.tiny"/],
  designate: ["/v2/pools", /"ns\.genestack\.test\."/],
  masakari: ["/v1/PROJECT/segments", /"nodes"/],
  magnum: ["/v1/mservices", /"magnum-conductor"/],
  gnocchi: ["/v1/resource_type", /"instance"/],
  cloudkitty: ["/v1/rating/modules", /"hashmap"/],
};

test("The services have their initial data", async () => {
  const { id } = await openstack("project", "show", "admin");
  for (const [service, [path, expected]] of Object.entries(deployed)) {
    const response = await fetch(`${urls[service]}${path.replace("PROJECT", id)}`, { headers });
    assert.match(await response.text(), expected, service);
  }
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

test("Each runs at the release of the table or of the settings, as its pods say", async () => {
  const found: { name: string; release?: string }[] = JSON.parse(
    await run("genestack", ["versions", "--stack", "aio", "--json"]),
  );
  const releases = found.flatMap(({ name, release }) => (release ? [[name, release]] : []));
  const settings = await settingsOf("aio");
  const expected = Object.entries(versions).map(([name, byDefault]) => [
    name,
    settings[name].release || settings.release || byDefault,
  ]);
  assert.deepEqual(Object.fromEntries(releases), Object.fromEntries(expected));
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

/** A panel's path, its text once it has loaded, and the request that fills its table. */
const panels: Record<"horizon" | "skyline", [string, string, RegExp][]> = {
  horizon: [
    ["/project/dnszones/", "Create Zone", /\/api\/dns\/v2\/zones\//],
    ["/project/load_balancer/", "Create Load Balancer", /\/api\/lbaas\/loadbalancers\//],
    ["/project/clusters", "Create Cluster", /\/api\/container_infra\/clusters\//],
    ["/admin/ironic/", "Enroll Node", /\/api\/ironic\/nodes\//],
    ["/masakaridashboard/segments/", "Create Segment", /\/masakaridashboard\/segments\//],
  ],
  skyline: [
    ["/network/dns/zones", "Create Zone", /\/designate\/.*\/zones/],
    ["/network/load-balancers", "Create Loadbalancer", /\/octavia\/.*\/loadbalancers/],
    ["/container-infra/clusters", "Create Cluster", /\/magnum\/.*\/clusters/],
    ["/compute/baremetal-node-admin", "Create Node", /\/ironic\/.*\/nodes/],
    ["/ha/segments-admin", "Create Segment", /\/masakari\/.*\/segments/],
  ],
};

for (const dashboard of ["horizon", "skyline"] as const)
  test(`${dashboard} has panels of further services`, async () => {
    await asAdministrator(dashboard, urls, async (page) => {
      for (const [path, text, request] of panels[dashboard]) {
        // A panel shows its buttons even if its request fails.
        const [response] = await Promise.all([
          page.waitForResponse((response) => request.test(response.url())),
          page.goto(`${urls[dashboard]}${path}`),
        ]);
        await page
          .waitForFunction(`document.body.innerText.includes("${text}")`)
          .finally(() => screenshot(page, `${dashboard}${path.replaceAll("/", "-")}`));
        assert.equal(response.status(), 200, response.url());
      }
    });
  });

test("Skyline opens an admin page when Keystone is slow to list the user's roles", async () => {
  await asAdministrator("skyline", urls, async (page) => {
    await page.setRequestInterception(true);
    const listsRoles = (url: string) => url.includes("/v3/system/users/");
    page.on("request", async (request) => {
      if (listsRoles(request.url())) await sleep(10_000);
      await request.continue();
    });
    await Promise.all([
      page.waitForResponse((response) => listsRoles(response.url())),
      page.goto(`${urls.skyline}/ha/segments-admin`),
    ]);
    assert.equal(new URL(page.url()).pathname, "/ha/segments-admin");
    await waitForRow(page, "nodes");
  });
});
