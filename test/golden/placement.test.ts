import assert from "node:assert/strict";
import { before, test } from "node:test";
import { serviceNames } from "../../settings/schema";
import { podsOf } from "../support/golden";
import { objectsOf, previewFromNothing, previewSteps } from "../support/preview";

/* All 21 services with monitoring, on a cluster with a node pool for each role and a domain of its own. */

const role = (name: string) => ({ labels: { pool: name }, tolerations: [{ key: name, operator: "Exists" }] });
let objects: any[];
let pods: any[];

before(async () => {
  const steps = await previewSteps("base", {
    "genestack:services": serviceNames,
    "genestack:imageRegistry": "genestack.local",
    "genestack:monitoring": { enabled: true },
    "genestack:gateway": { certificate: { acme: {} } },
    "genestack:internalTls": true,
    "genestack:clusterDomain": "k8s.example",
    "genestack:nodes": { controlPlane: role("control"), compute: role("compute"), network: role("network") },
    "genestack:neutron": { mtu: 1450, providerNetworks: { physnet1: { bridge: "br-ex", mtu: 9000 } } },
  });
  objects = objectsOf(steps).map(({ object }) => object);
  pods = podsOf(objects.filter(({ kind }) => kind !== "CustomResourceDefinition"));
});

const tolerated = ({ tolerations = [] }: { tolerations?: { key: string }[] }) =>
  tolerations.map(({ key }) => key).filter((key) => !key.includes("/"));
const ofKind = (wanted: string) => objects.find(({ kind }) => kind === wanted);
const textOf = (name: RegExp) =>
  objects
    .flatMap(({ kind, metadata, data }) =>
      kind === "ConfigMap" && name.test(metadata.name) ? Object.values(data) : [],
    )
    .join();

test("every pod but the node agents runs on the control plane, whoever creates it", () => {
  const specs = [
    ...pods.filter(({ object }) => object.kind !== "DaemonSet").map(({ title, spec }) => [title, spec]),
    ...["MariaDB", "Prometheus", "Alertmanager"].map((kind) => [kind, ofKind(kind).spec]),
    ["RabbitMQ", ofKind("RabbitmqCluster").spec.override.statefulSet.spec.template.spec],
    ["ACME solver", ofKind("Issuer").spec.acme.solvers[0].http01.gatewayHTTPRoute.podTemplate.spec],
  ];
  assert.ok(specs.length > 100);
  for (const [title, spec] of specs) {
    assert.equal(spec.nodeSelector?.pool, "control", title);
    assert.deepEqual(tolerated(spec), ["control"], title);
  }
  assert.match(textOf(/^envoy-gateway-config$/), /nodeSelector:\s+pool: control[^]*key: control/);
});

test("node agents and node-local proxies follow their nodes, have a priority, and roll by percentage", () => {
  const agents = pods.filter(({ object }) => object.kind === "DaemonSet");
  const placement = agents.map(({ object, spec }) => {
    assert.equal(spec.priorityClassName, "system-node-critical", object.metadata.name);
    const { type, rollingUpdate } = object.spec.updateStrategy;
    if (type !== "OnDelete") assert.match(JSON.stringify(rollingUpdate), /\d0%/, object.metadata.name);
    const terms =
      spec.affinity?.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms;
    const pools = terms?.map(({ matchExpressions }: any) => matchExpressions[0].values[0]) ?? [
      spec.nodeSelector?.pool ?? "any",
    ];
    return [object.metadata.name, `${pools} tolerating ${tolerated(spec)}`];
  });
  const compute = "compute tolerating compute";
  const network = "network,compute tolerating network,compute";
  const proxy = "any tolerating control,compute,network";
  assert.deepEqual(Object.fromEntries(placement), {
    "nova-compute": compute,
    "nova-libvirt": compute,
    "ceilometer-compute": compute,
    "masakari-instancemonitor": compute,
    "neutron-metadata-agent": network,
    "ovn-controller": network,
    "ovn-ovsdb": network,
    "ovn-vswitchd": network,
    "database-proxy": proxy,
    "cache-proxy": proxy,
  });
});

test("nothing assumes cluster.local", () => {
  // Scripts fall back to it where CLUSTER_DOMAIN is not set.
  const others = objects.filter(({ metadata }) => !metadata.name.includes("-programs-"));
  const assuming = others.filter((object) => JSON.stringify(object).includes("cluster.local"));
  assert.deepEqual(
    assuming.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
    [],
  );
});

test("pods that use folders of the node have an SELinux type for it, and create nothing under its /etc", () => {
  for (const { title, spec } of pods) {
    const paths: string[] = (spec.volumes ?? []).flatMap(({ hostPath }: any) => hostPath?.path ?? []);
    assert.equal(spec.securityContext?.seLinuxOptions?.type, paths.length > 0 ? "spc_t" : undefined, title);
    assert.deepEqual(
      paths.filter((path) => path.startsWith("/etc/")),
      [],
      title,
    );
  }
});

test("nothing touches Open vSwitch before it is known to be ours", () => {
  for (const name of ["ovn-vswitchd", "ovn-controller"])
    assert.match(
      pods.find(({ object }) => object.metadata.name === name).containers[0].command.join(" "),
      /own-openvswitch/,
    );
});

test("tunnels and provider networks each get their MTU", () => {
  const text = textOf(/^neutron-(conf|ml2)/);
  for (const line of [
    "global_physnet_mtu = 9000",
    "path_mtu = 1450",
    "physical_network_mtus = physnet1:9000",
  ])
    assert.ok(text.includes(`\n${line}\n`), line);
});

test("two different sets of labels for one role are refused", async () => {
  const { code, stdout } = await previewFromNothing("base", [], {
    "genestack:nodes": { network: role("network") },
    "genestack:neutron": { nodes: { pool: "other" } },
  });
  assert.notEqual(code, 0);
  assert.match(stdout, /select different nodes\s+fix: remove genestack:neutron\.nodes/);
});
