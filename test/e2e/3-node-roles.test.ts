import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { type Api, apiAs } from "../support/api";
import { eventually, kubectl, kubectlJson, namespace, pulumi, up } from "../support/cloud";
import { boot, deleteInstance, imageNamed, type Instance, ssh } from "../support/instances";
import { skipCheckpoints } from "../support/operator";

/* The node's roles change under a running instance and a router. */

skipCheckpoints();

const label = { dedicated: "yes" };
const withRoles = {
  "genestack:neutron": { gateways: label },
  "genestack:nova": { computeGroups: { pinned: { label } } },
};

let api: Api;
let instance: Instance;
let router: string;

const bootGuest = async () => boot(api, { imageRef: (await imageNamed(api, "tiny")).id }, "m1.tiny");

/** The DaemonSets of the node's nova-compute and ovn-controller pods. */
async function agents(): Promise<string> {
  const selector = "app.kubernetes.io/component in (compute, compute-pinned, controller, gateway)";
  const { items } = await kubectlJson("get", "pods", "-n", namespace, "-l", selector);
  return items
    .map(({ metadata }) => metadata.ownerReferences[0].name)
    .sort()
    .join(" ");
}

const untilAgents = (expected: string) =>
  eventually(expected, 180, async () => (await agents()) === expected);

before(async () => {
  api = await apiAs();
  instance = await bootGuest();
  await ssh(instance, "true");
  const { networks } = await api("network", "GET /v2.0/networks?name=external");
  const external_gateway_info = { network_id: networks[0].id };
  router = (await api("network", "POST /v2.0/routers", { router: { external_gateway_info } })).router.id;
});

after(async () => {
  await api("network", `DELETE /v2.0/routers/${router}`);
  await deleteInstance(api, instance);
  await kubectl("label", "nodes", "--all", "dedicated-");
});

test("An update to labels that the node lacks stops before it removes an agent", async () => {
  const nodes = { compute: { labels: label }, network: { labels: label } };
  const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"], { "genestack:nodes": nodes });
  assert.notEqual(code, 0);
  assert.match(stdout, /removes nova-compute, libvirt, Open vSwitch, .* from nodes with instances \(\d+\)/);
  assert.match(stdout, /removes all gateway nodes of the routers with an external gateway \(\d+\)/);
  assert.equal(await agents(), "nova-compute ovn-controller");
});

test("The node joins a compute group, and becomes a dedicated gateway", async () => {
  await kubectl("label", "nodes", "--all", "dedicated=yes");
  await up(withRoles);
  await untilAgents("nova-compute-pinned ovn-gateway");
  const second = await bootGuest();
  assert.equal(await ssh(second, "echo reached"), "reached");
  await deleteInstance(api, second);
});

test("Reverting a failed removal of these roles brings their agents back", async () => {
  const pod = { initContainers: [{ name: "libvirt", command: ["false"] }] };
  const patch = {
    metadata: { annotations: { "pulumi.com/timeoutSeconds": "20" } },
    spec: { template: { spec: pod } },
  };
  const patches = [{ target: { kind: "DaemonSet", name: "nova-compute" }, patch }];
  await assert.rejects(up({ "genestack:nova": { patches } }));
  await untilAgents("nova-compute ovn-controller");
  await up(withRoles);
  await untilAgents("nova-compute-pinned ovn-gateway");
  await kubectl("rollout", "status", "-n", namespace, "daemonset/nova-compute-pinned");
});

test("One update removes both roles, while the node keeps its label", async () => {
  await up();
  assert.equal(await agents(), "nova-compute ovn-controller");
  assert.equal(await ssh(instance, "echo reached"), "reached");
  await deleteInstance(api, await bootGuest());
});
