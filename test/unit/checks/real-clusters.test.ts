import assert from "node:assert/strict";
import { test } from "node:test";
import { checkDomain } from "../../../components/checks/domain";
import { checkIpFamily } from "../../../components/checks/ip-family";
import { checkNetworkPlugin } from "../../../components/checks/network-plugin";
import { checkPlatform } from "../../../components/checks/platform";
import { readApiServiceIp, readClusterDomains, zonesOf } from "../../../components/live/cluster";
import { networkPluginOf } from "../../../components/live/network-plugin";
import { footprints } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { checksNamed } from "../../support/checks";

const chosen = (settings = {}) => ({
  settings: cloudSettings({ footprint: "base", domain: "cloud.example.org", ...settings }),
  footprint: footprints.base,
});
const checkNodes = (cluster, spec) =>
  checksNamed("control-plane", "volume-nodes", "lvm-nodes", "agent-nodes")
    .filter(({ applies }) => applies?.(spec) ?? true)
    .filter(({ id }) => id !== "lvm-nodes" || spec.settings.services.includes("cinder"))
    .flatMap(({ run }) => run({ servers: [], volumes: [], ...cluster }, spec));
const usual = { "openstack-compute-node": "enabled", "openstack-network-node": "enabled" };
const node = (name: string, spec = {}, labels = {}, status = {}) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, labels: { ...usual, "kubernetes.io/hostname": name, ...labels } },
  spec,
  status,
});
const taint = { key: "dedicated", value: "hypervisor", effect: "NoSchedule" };
const tainted = ["a", "b", "c"].map((name) => node(name, { taints: [taint] }));
const everyRole = (role: object) => ({ nodes: { controlPlane: role, compute: role, network: role } });

test("tainted nodes are named for each role, with the toleration to add", () => {
  const found = checkNodes({ nodes: tainted }, chosen());
  assert.deepEqual(
    found.map(({ remedy }) => remedy),
    ["controlPlane", "network", "compute"].map(
      (role) => `add ${JSON.stringify(taint)} to genestack:nodes.${role}.tolerations, or remove the taint`,
    ),
  );
  assert.match(
    found[0]!.what,
    /on 0 of 3 nodes, and need 3: tainted dedicated=hypervisor:NoSchedule \(a, b, c\)$/,
  );
  assert.equal(found[0]!.blocks, "every update");
});

for (const [toleration, fits] of [
  [taint, true],
  [{ operator: "Exists" }, true],
  [{ key: "dedicated", operator: "Exists" }, true],
  [{ key: "dedicated" }, false],
  [{ ...taint, value: "other" }, false],
  [{ ...taint, effect: "NoExecute" }, false],
] as const)
  test(`${JSON.stringify(toleration)} ${fits ? "tolerates" : "does not tolerate"} the taint`, () => {
    assert.equal(
      checkNodes({ nodes: tainted }, chosen(everyRole({ tolerations: [toleration] }))).length,
      fits ? 0 : 3,
    );
  });

test("an LVM backend's labels must select one node", () => {
  const nodes = ["a", "b", "c"].map((name) => node(name));
  const found = (labels: object) =>
    checkNodes(
      { nodes },
      chosen({ cinder: { backends: { slow: { type: "lvm", volumeGroup: "vg", nodes: labels } } } }),
    );
  assert.deepEqual(found({ "kubernetes.io/hostname": "b" }), []);
  assert.match(found({ "kubernetes.io/hostname": "d" })[0]!.what, /slow\.nodes selects no node/);
  assert.match(found(usual)[0]!.what, /selects several nodes \(a, b, c\)/);
});

test("nodes that are not linux/amd64 are reported unless a taint keeps every role off them", () => {
  const arm = (spec = {}) => node("b", spec, { "kubernetes.io/arch": "arm64" });
  const found = (other, settings = {}) =>
    checkPlatform(
      { nodes: [node("a", {}, { "kubernetes.io/arch": "amd64" }), other] },
      chosen(settings).settings,
    );
  assert.match(found(arm())[0]!.what, /on linux\/arm64 nodes \(b\)$/);
  assert.match(found(node("b", {}, { "kubernetes.io/os": "windows" }))[0]!.what, /on windows\/amd64 nodes/);
  assert.deepEqual(found(arm({ taints: [taint] })), []);
  assert.equal(found(arm({ taints: [taint] }), { nodes: { compute: { tolerations: [taint] } } }).length, 1);
  assert.deepEqual(found(node("unlabelled")), []);
});

test("PreferNoSchedule keeps nothing out", () => {
  const nodes = ["a", "b", "c"].map((name) =>
    node(name, { taints: [{ ...taint, effect: "PreferNoSchedule" }] }),
  );
  assert.deepEqual(checkNodes({ nodes }, chosen()), []);
});

test("a node under maintenance stops a first update only", () => {
  for (const [third, reason] of [
    [node("c", { unschedulable: true }), "cordoned"],
    [node("c", {}, {}, { conditions: [{ type: "Ready", status: "Unknown" }] }), "not ready"],
    [
      node("c", { taints: [{ key: "node.kubernetes.io/disk-pressure", effect: "NoSchedule" }] }),
      "disk-pressure",
    ],
    [
      node("c", { taints: [{ key: "node.cilium.io/agent-not-ready", effect: "NoSchedule" }] }),
      "agent-not-ready",
    ],
    [node("c", {}, {}, { allocatable: { memory: "2000000Ki" } }), "too small"],
  ] as const) {
    const found = checkNodes({ nodes: [node("a"), node("b"), third] }, chosen());
    assert.deepEqual(
      found.map(({ blocks }) => blocks),
      ["a first update"],
    );
    assert.match(found[0]!.what, new RegExp(`on 2 of 3 nodes.*${reason}.* \\(c\\)$`));
  }
});

test("labels that would leave the database without nodes, or its volumes behind, stop every update", () => {
  const labels = { role: "control" };
  const settings = chosen({ nodes: { controlPlane: { labels } } });
  const nodes = [node("old"), ...["a", "b", "c"].map((name) => node(name, {}, labels))];
  const [few] = checkNodes({ nodes: nodes.slice(0, 3) }, settings);
  assert.deepEqual([few!.remedy, few!.blocks], ["kubectl label node NODE role=control", "every update"]);
  const volumeOn = (name: string): any => ({
    status: { phase: "Bound" },
    spec: {
      claimRef: { namespace: "openstack", name: `storage-${name}` },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: [name] }] },
          ],
        },
      },
    },
  });
  const found = checkNodes({ nodes, volumes: [volumeOn("a"), volumeOn("old")] }, settings);
  assert.deepEqual(
    found.map(({ blocks }) => blocks),
    ["every update"],
  );
  assert.match(found[0]!.what, /^the volumes storage-old are bound to nodes .* \(old\)$/);
});

test("a stack that patches tolerations in is warned, not refused", () => {
  const patches = [{ target: { kind: "MariaDB" }, patch: { spec: { tolerations: [taint] } } }];
  const found = checkNodes({ nodes: tainted }, chosen({ services: ["keystone"], database: { patches } }));
  assert.deepEqual(
    found.map(({ blocks }) => blocks),
    ["nothing"],
  );
});

const answer = async (...items) => JSON.stringify({ items });

test("the cluster domain comes from the kubelet, or else from CoreDNS", async () => {
  const corefile =
    ".:53 {\n  # kubernetes old.example\n  kubernetes dns.example. in-addr.arpa ip6.arpa {\n  }\n}";
  const domains = (kubelet: () => Promise<string>) =>
    readClusterDomains(
      ([, what]) => (what === "configmaps" ? answer({ data: { Corefile: corefile } }, {}) : kubelet()),
      Promise.resolve([node("a")]),
    );
  assert.deepEqual(await domains(async () => '{"kubeletconfig":{"clusterDomain":"k8s.example"}}'), [
    "k8s.example",
    "dns.example",
  ]);
  assert.deepEqual(await domains(() => Promise.reject(new Error("forbidden"))), ["dns.example"]);
  assert.deepEqual(zonesOf("kubernetes {\n}"), []);
});

test("another domain is refused, and an unknown one is not", () => {
  const settings = { clusterDomain: "cluster.local" };
  assert.equal(
    checkDomain({ domains: ["k8s.example"] }, settings)[0]!.remedy,
    "pulumi config set genestack:clusterDomain k8s.example",
  );
  for (const domains of [[], ["k8s.example", "cluster.local"]])
    assert.deepEqual(checkDomain({ domains }, settings), []);
});

test("a cluster whose primary IP family is IPv6 is refused, and one that hides it is not", async () => {
  const blocksOn = async (kubectl) =>
    checkIpFamily({ apiServiceIp: await readApiServiceIp(kubectl) }).map(({ blocks }) => blocks);
  assert.deepEqual(await blocksOn(() => answer({ spec: { clusterIP: "fd00:10:96::1" } })), ["every update"]);
  assert.deepEqual(await blocksOn(() => answer({ spec: { clusterIP: "10.96.0.1" } })), []);
  assert.deepEqual(await blocksOn(() => Promise.reject(new Error("Forbidden"))), []);
});

const daemonSet = (name: string, path = "/var/log", labels = {}) => ({
  metadata: { name, namespace: "kube-system", labels },
  spec: { template: { spec: { volumes: [{ hostPath: { path } }] } } },
});
const pluginFindings = (observed: object, settings = {}, claims: any[] = []) => {
  const all = { apis: [], nodes: [], daemonSets: [], kubeOvnControllers: [], ...observed };
  return checkNetworkPlugin(
    { networkPlugin: networkPluginOf(all), nodes: all.nodes, claims },
    chosen(settings),
  );
};

test("Neutron is refused beside anything that runs Open vSwitch", () => {
  for (const [observed, name] of [
    [{ daemonSets: [daemonSet("ovs-ovn")] }, "Kube-OVN"],
    [{ apis: ["kubeovn.io"] }, "Kube-OVN"],
    [{ nodes: [{ metadata: { name: "a", annotations: { "ovn.kubernetes.io/chassis": "1" } } }] }, "Kube-OVN"],
    [{ daemonSets: [daemonSet("ovnkube-node")] }, "OVN-Kubernetes"],
    [{ daemonSets: [daemonSet("antrea-agent")] }, "Antrea"],
    [{ daemonSets: [daemonSet("switch", "/var/run/openvswitch")] }, "another product"],
  ] as const) {
    const [found] = pluginFindings(observed);
    assert.ok(found!.what.startsWith(`Neutron cannot run beside ${name} `), found!.what);
    assert.equal(found!.blocks, "every update");
    assert.deepEqual(pluginFindings(observed, { services: ["keystone"] }), []);
  }
});

test("our own Open vSwitch is none of them, and leftover CRDs do not stop a running cloud", () => {
  const ours = daemonSet("ovn-ovsdb", "/run/openvswitch", { "app.kubernetes.io/part-of": "genestack" });
  assert.deepEqual(pluginFindings({ daemonSets: [ours, daemonSet("cilium")] }), []);
  assert.equal(
    pluginFindings({ apis: ["kubeovn.io"] }, {}, [{ metadata: { name: "data-ovn-nb-0" } }])[0]!.blocks,
    "nothing",
  );
});

test("Kube-OVN is named where it ignores node-local Services", () => {
  const found = (...args: string[]) =>
    pluginFindings(
      {
        apis: ["kubeovn.io"],
        kubeOvnControllers: [{ spec: { template: { spec: { containers: [{ args }] } } } }],
      },
      { services: ["keystone"] },
    ).length;
  assert.deepEqual(
    [
      found(),
      found("--enable-ovn-lb-prefer-local=false"),
      found("--enable-ovn-lb-prefer-local=true"),
      found("--enable-lb=false"),
    ],
    [1, 1, 0, 0],
  );
});

test("VXLAN beside Calico's is named", () => {
  const nodes = [{ metadata: { annotations: { "projectcalico.org/IPv4VXLANTunnelAddr": "10.0.0.1" } } }];
  assert.match(pluginFindings({ nodes }, { neutron: { tunnel: "vxlan" } })[0]!.what, /4789/);
  assert.deepEqual(pluginFindings({ nodes }), []);
});
