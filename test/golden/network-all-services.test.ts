import assert from "node:assert/strict";
import { before, describe, test } from "node:test";
import type { KubeObject } from "../../components/chart";
import { serviceNames } from "../../settings/schema";
import { addressesOf, connectionsTo, database, peerOf, queue } from "../support/connections";
import { podsOf, type RunsPods } from "../support/golden";
import { allows, type Peer, type Pod } from "../support/network-policy";
import { objectsOf, type Overlay, previewSteps, withoutInternalTls } from "../support/preview";

/* The NetworkPolicies of clouds with every service, evaluated by the specification. */

const everything: Overlay = {
  "genestack:services": serviceNames,
  "genestack:imageRegistry": "genestack.local",
  "genestack:monitoring": { enabled: true },
};

/** Adds every host-network pod, and services that call a public endpoint. */
const hostNetwork: Overlay = {
  ...everything,
  "genestack:gateway": { certificate: { authority: {} } },
  "genestack:database": { maxConnections: 2500 },
  "genestack:neutron": { providerNetworks: { rack: { bridge: "br-rack" } } },
  "genestack:nova": { compute: { driver: "libvirt" } },
  "genestack:glance": { config: { "glance-api.conf": { DEFAULT: { use_keystone_limits: true } } } },
  "genestack:cinder": {
    image: "cinder:with-lvm",
    backends: { lvm: { type: "lvm", volumeGroup: "cinder", nodes: { disks: "yes" } } },
  },
  "genestack:designate": { pools: { internal: { nameServers: ["ns.example.org"] } } },
  "genestack:octavia": { amphora: { image: "amphora:16.0" } },
  "genestack:ironic": {
    network: {
      physicalNetwork: "rack",
      subnet: "10.1.0.0/24",
      gateway: "10.1.0.1",
      pool: { start: "10.1.0.10", end: "10.1.0.99" },
    },
  },
};

/** The patch that earlier installation guides gave for host-network pods. */
const patches = [
  {
    target: { kind: "NetworkPolicy" },
    patch: [{ op: "add", path: "/spec/ingress/0/from/-", value: { ipBlock: { cidr: "10.0.0.0/24" } } }],
  },
];

const clouds: [title: string, stack: string, overlay: Overlay][] = [
  ["aio", "aio", everything],
  [
    "base",
    "base",
    { ...everything, ...withoutInternalTls, "genestack:queue": { patches }, "genestack:cache": { patches } },
  ],
  ["aio with host-network pods", "aio", hostNetwork],
  ["base with host-network pods and internalTls", "base", { ...hostNetwork, "genestack:internalTls": true }],
  [
    "base on 2026.1 with node certificates",
    "base",
    {
      ...hostNetwork,
      ...withoutInternalTls,
      "genestack:release": "2026.1",
      "genestack:nodeCertificates": true,
    },
  ],
];

const words = (text: string) => text.split(" ");
const apis = words(
  "keystone glance placement barbican cinder neutron nova heat designate octavia masakari magnum ironic gnocchi " +
    "cloudkitty zaqar blazar freezer",
).map((service) => `${service}-api`);

/** Workload -> Services that it finds in the service catalog or at run time, so that no file names them with a port. */
const callers: Record<string, string[]> = {
  "glance-api": ["barbican-api"],
  "cinder-api": words("glance-api nova-api barbican-api"),
  "neutron-api": words("nova-api placement-api designate-api"),
  "neutron-metadata-agent": ["nova-metadata"],
  "nova-api": words("glance-api placement-api neutron-api cinder-api barbican-api"),
  "nova-scheduler": ["placement-api"],
  "nova-compute": words("glance-api placement-api neutron-api cinder-api barbican-api"),
  "nova-compute-ironic": words("ironic-api placement-api glance-api neutron-api"),
  "heat-engine": words(
    "heat-api glance-api barbican-api cinder-api neutron-api nova-api designate-api octavia-api magnum-api " +
      "ironic-api zaqar-api blazar-api",
  ),
  "designate-api": ["neutron-api"],
  "designate-worker": words("designate-mdns designate-nameserver-0"),
  "designate-nameserver": ["designate-mdns"],
  "octavia-api": ["neutron-api"],
  "masakari-engine": ["nova-api"],
  "masakari-hostmonitor": words("masakari-api nova-api"),
  "magnum-conductor": words("heat-api cinder-api glance-api barbican-api neutron-api nova-api octavia-api"),
  "ironic-conductor": words("glance-api neutron-api nova-api cinder-api"),
  "ceilometer-central": words("glance-api neutron-api nova-api cinder-api"),
  "ceilometer-notification": ["gnocchi-api"],
  "cloudkitty-processor": ["gnocchi-api"],
  "blazar-manager": words("nova-api neutron-api placement-api"),
  "zaqar-api": ["zaqar-store-0"],
  "horizon-dashboard": apis,
  "skyline-api": words("nova-api cinder-api glance-api neutron-api"),
  "exporters-api": [...apis, "horizon-dashboard", "skyline-console"],
  "exporters-ovn": words("ovn-nb-0 ovn-sb-0"),
};

/** The same for workloads that only some of the clouds have. The one with internalTls has them all. */
const optionalCallers: Record<string, string[]> = {
  "cinder-volume-lvm": words("glance-api nova-api barbican-api"),
  "masakari-instancemonitor": ["masakari-api"],
  "octavia-controller": words("nova-api glance-api neutron-api barbican-api octavia-store-0"),
  "octavia-sentinel": words("octavia-store-0 octavia-sentinel-0"),
  "zaqar-sentinel": words("zaqar-store-0 zaqar-sentinel-0"),
  "designate-pool-internal": ["designate-mdns"],
  "cache-proxy": ["cache-0"],
};

const stranger: Pod = { namespace: "default", labels: {} };
const prometheus: Pod = {
  namespace: "openstack-monitoring",
  labels: { "app.kubernetes.io/name": "prometheus" },
};
const envoy: Pod = { namespace: "operators", labels: { "app.kubernetes.io/name": "envoy" } };

for (const [title, stack, overlay] of clouds)
  describe(title, () => {
    let objects: KubeObject[], policies: KubeObject[], pods: RunsPods[];
    before(async () => {
      objects = objectsOf(await previewSteps(stack, overlay)).map(({ object }) => object as KubeObject);
      policies = objects.filter(({ kind }) => kind === "NetworkPolicy");
      pods = podsOf(objects).filter(({ object }) => object.metadata.namespace === "openstack");
    });
    const may = (from: Peer, to: Peer, port: number) => allows(policies, { from, to, port });
    const find = (name: string) => pods.find(({ object }) => object.metadata.name === name);
    const named = (name: string) => peerOf(find(name) ?? assert.fail(`there is no workload ${name}`));
    const blocked = (pod: RunsPods, addresses: string[]) =>
      addresses
        .filter(
          (address) => !connectionsTo(peerOf(pod), address, objects).every((one) => allows(policies, one)),
        )
        .map((address) => `${pod.title} to ${address}`);
    const addressOf = (service: string) => {
      const found = objects.find(({ kind, metadata }) => kind === "Service" && metadata.name === service);
      return `${service}.openstack.svc:${found?.spec.ports[0].port}`;
    };

    test("every pod reaches the addresses in its configuration, environment and commands", () => {
      const found = pods.map((pod) => [pod, addressesOf(pod, objects)] as const);
      const services = found.flatMap(([{ labels }, all]) =>
        all.length > 0 ? labels["app.kubernetes.io/name"] : [],
      );
      for (const service of [...serviceNames, "ovn"]) assert.ok(services.includes(service), service);
      assert.deepEqual(
        found.flatMap(([pod, addresses]) => blocked(pod, addresses)),
        [],
      );
    });

    test("workloads reach the services that they call", () => {
      const present = Object.entries(optionalCallers).filter(
        ([name]) => find(name) || overlay["genestack:internalTls"] === true,
      );
      const failures = [...Object.entries(callers), ...present].flatMap(([name, services]) =>
        blocked(find(name) ?? assert.fail(`there is no workload ${name}`), services.map(addressOf)),
      );
      assert.deepEqual(failures, []);
    });

    test("a service does not reach an API that it does not call", () => {
      assert.ok(!may(named("nova-conductor"), named("heat-api"), 8004));
      assert.ok(!may(named("placement-api"), named("nova-api"), 8774));
    });

    test("a port is open only on the pods that serve it", () => {
      const all = new Set(pods.flatMap((pod) => Object.values(peerOf(pod).ports!)));
      const served = ({ ports = {} }: Pod) =>
        Object.entries(ports).flatMap(([name, port]) => (name === "program" ? [] : port));
      for (const pod of pods.filter(({ spec }) => !spec.hostNetwork))
        for (const from of [stranger, prometheus]) {
          const to = peerOf(pod);
          const surplus = [...all].filter((port) => may(from, to, port) && !served(to).includes(port));
          assert.deepEqual(surplus, [], pod.title);
        }
    });

    test("memcached and its proxies are closed to other namespaces, other nodes and the outside", () => {
      const otherNode: Pod = { ...named("cache"), hostNetwork: true };
      for (const from of [stranger, prometheus, otherNode, "outside"] as const)
        for (const to of ["cache", "cache-proxy", "token-cache"]) assert.ok(!may(from, named(to), 11211), to);
    });

    test("Ironic's conductor reaches the database from any node; only the pods behind its address are open", () => {
      const proxy = find("database-proxy");
      assert.ok(may(named("ironic-conductor"), proxy ? peerOf(proxy) : database, 3306));
      assert.equal(may(stranger, database, 3306), proxy === undefined);
      assert.ok(!may(stranger, named("zaqar-store"), 6379));
    });

    test("Prometheus reaches RabbitMQ's metrics, and the exporter reaches MariaDB", () => {
      assert.ok(may(prometheus, queue, 15692));
      assert.ok(!may(stranger, queue, 15692));
      assert.ok(may(named("exporters-database"), database, 3306));
    });

    if ("genestack:gateway" in overlay)
      test("services that call a public endpoint reach the gateway's pods", () => {
        for (const caller of ["glance-api", "heat-engine", "zaqar-api"])
          assert.ok(may(named(caller), envoy, 10443), caller);
        assert.ok(!may(named("placement-api"), envoy, 10443));
      });
  });
