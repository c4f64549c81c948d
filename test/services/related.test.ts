import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { before, test } from "node:test";
import { connect } from "node:tls";
import { python } from "../../components/service/program";
import { endpoints, eventually, kubectl, namespace, openstack } from "../support/cloud";
import { asAdministrator } from "../support/dashboards";
import { headersOf } from "../support/services";

/* Each service knows what the stack knows about the others. `aio` has volume backups, a private CA and no amphorae. */

let urls: Record<string, string>;
let headers: Record<string, string>;

before(async () => {
  urls = await endpoints();
  headers = { ...(await headersOf()), accept: "application/json", "client-id": randomUUID() };
});

async function call(method: string, url: string, body?: object): Promise<any> {
  const response = await fetch(url, { method, headers, body: body && JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.ok, `${method} ${url}: ${response.status} ${text}`);
  return text && response.headers.get("content-type")?.includes("json") ? JSON.parse(text) : undefined;
}

const get = (url: string) => call("GET", url);

const inPod = (workload: string, ...command: string[]) =>
  kubectl("exec", "-n", namespace, workload, "--", ...command);

/** Completes a TLS handshake with a public endpoint, trusting only `ca`. */
async function verify(url: string, ca: string): Promise<void> {
  assert.match(ca, /BEGIN CERTIFICATE/);
  const { hostname } = new URL(url);
  const socket = connect({ host: hostname, servername: hostname, port: 443, ca });
  await once(socket, "secureConnect").finally(() => socket.destroy());
}

test("Horizon has the backup panel, and offers the network types that Neutron has", async () => {
  await asAdministrator("horizon", urls, async (page) => {
    const response = await page.goto(`${urls.horizon}/project/backups/`);
    assert.equal(response!.status(), 200);
    assert.match(await page.title(), /Volume Backups/);
    await page.goto(`${urls.horizon}/admin/networks/create/`);
    const types = await page.evaluate(
      `[...document.querySelectorAll("select[name=network_type] option")].map(({ value }) => value)`,
    );
    assert.deepEqual(types, ["geneve", "flat"]);
  });
});

test("The CA that Magnum gives to clusters verifies Keystone, and the pod has no private key", async () => {
  const conductor = "statefulset/magnum-conductor";
  const code = `
from magnum.common import service, utils
service.prepare_service(["magnum-conductor", "--config-file=/etc/magnum/magnum.conf"])
print(utils.get_openstack_ca())`;
  await verify(urls.keystone!, await inPod(conductor, python, "-c", code));
  assert.equal((await inPod(conductor, "ls", "/etc/gateway-ca")).trim(), "ca.crt");
});

test("The CA bundle for Ironic's agent verifies Ironic's public endpoint", async () => {
  await verify(
    urls.ironic!,
    await inPod("statefulset/ironic-conductor", "cat", "/var/lib/ironic/agent-ca.crt"),
  );
});

test("A new cluster asks for the provider that Octavia has", async (context) => {
  const name = `related-${randomUUID().slice(0, 8)}`;
  const created: string[] = [];
  context.after(async () => {
    for (const url of created.reverse()) {
      await call("DELETE", url);
      await eventually(`${url} is deleted`, 30, async () => (await fetch(url, { headers })).status === 404);
    }
  });
  const create = async (url: string, body: object): Promise<string> => {
    const { id, uuid = id } = await call("POST", url, { name, ...body });
    created.push(`${url}/${uuid}`);
    return uuid;
  };
  const template = await create(`${urls.magnum}/v1/clustertemplates`, {
    coe: "kubernetes",
    image_id: await create(`${urls.glance}/v2/images`, { os_distro: "fedora-coreos" }),
    external_network_id: "external",
    flavor_id: "m1.tiny",
    master_flavor_id: "m1.tiny",
  });
  const cluster = await create(`${urls.magnum}/v1/clusters`, {
    cluster_template_id: template,
    // Not an etcd discovery service: creation stops before Heat boots instances, for which `aio` has no room.
    discovery_url: `http://magnum-api.${namespace}.svc:9511/no-discovery`,
  });
  const { labels } = await eventually("the conductor has processed the cluster", 45, async () => {
    const found = await get(`${urls.magnum}/v1/clusters/${cluster}`);
    return found.status === "CREATE_FAILED" && found;
  });
  const { providers } = await get(`${urls.octavia}/v2/lbaas/providers`);
  assert.deepEqual(
    [labels.octavia_provider],
    providers.map((provider: { name: string }) => provider.name),
  );
  assert.equal(labels.octavia_lb_algorithm, "SOURCE_IP_PORT");
});

test("Gnocchi has the name of a volume's type after notifications, as a poll reports it", async (context) => {
  const { volume } = await call("POST", `${urls.cinder}/v3/volumes`, {
    volume: { size: 1, name: "related" },
  });
  const url = `${urls.cinder}/v3/volumes/${volume.id}`;
  context.after(() => call("DELETE", url));
  await eventually("it is available", 30, async () => (await get(url)).volume.status === "available");
  const { volume_type: type } = (await get(url)).volume;

  const resource = `${urls.gnocchi}/v1/resource/volume/${volume.id}`;
  await eventually("Gnocchi has its type", 45, async () => (await get(resource)).volume_type);
  const history: { volume_type: string | null }[] = await get(`${resource}/history?details=true`);
  assert.deepEqual([...new Set(history.flatMap(({ volume_type }) => volume_type ?? []))], [type]);

  // The pollster itself, because the next scheduled poll can be five minutes away.
  const code = `
from ceilometer import service
from ceilometer.volume import cinder, discovery
conf = service.prepare_service(["poll"])
samples = cinder.VolumeSizePollster(conf).get_samples(None, {}, discovery.VolumeDiscovery(conf).discover(None))
print(*[sample.resource_metadata["volume_type"] for sample in samples if sample.resource_id == "${volume.id}"])`;
  assert.equal((await inPod("deployment/ceilometer-central", python, "-c", code)).trim(), type);
});

test("Heat creates a remote stack, for which it calls its public endpoint", async (context) => {
  const { id: project } = await openstack("project", "show", "admin");
  const version = { heat_template_version: "2018-08-31" };
  const remote = JSON.stringify({ ...version, outputs: { text: { value: "remote" } } });
  const { stack } = await call("POST", `${urls.heat}/v1/${project}/stacks`, {
    stack_name: `related-${randomUUID().slice(0, 8)}`,
    template: {
      ...version,
      resources: { remote: { type: "OS::Heat::Stack", properties: { template: remote } } },
      outputs: { text: { value: { get_attr: ["remote", "outputs", "text"] } } },
    },
  });
  const url = stack.links[0].href;
  context.after(async () => {
    await call("DELETE", url);
    await eventually(
      "it is deleted",
      60,
      async () => (await get(url)).stack.stack_status === "DELETE_COMPLETE",
    );
  });
  const created = await eventually("its creation has ended", 120, async () => {
    const found = (await get(url)).stack;
    return found.stack_status !== "CREATE_IN_PROGRESS" && found;
  });
  assert.equal(created.stack_status, "CREATE_COMPLETE", created.stack_status_reason);
  assert.equal(created.outputs[0].output_value, "remote");
});

test("Zaqar notifies a public endpoint with the subscriber's trust", async (context) => {
  const name = `related-${randomUUID().slice(0, 8)}`;
  const queue = `${urls.zaqar}/v2/queues/${name}`;
  await call("PUT", queue, {});
  context.after(() => call("DELETE", queue));
  await call("POST", `${queue}/subscriptions`, {
    subscriber: `trust+${urls.glance}/v2/images`,
    options: { post_data: JSON.stringify({ name }) },
  });
  await call("POST", `${queue}/messages`, { messages: [{ body: {} }] });
  const { id } = await eventually(
    "Glance has the image",
    60,
    async () => (await get(`${urls.glance}/v2/images?name=${name}`)).images[0],
  );
  await call("DELETE", `${urls.glance}/v2/images/${id}`);
});
