import assert from "node:assert/strict";
import { test } from "node:test";
import { database, peerOf, queue } from "../support/connections";
import { goldenObjects, ovnObjects, podsOf, type RunsPods, serviceObjects, stacks } from "../support/golden";
import { allows, type Peer, type Pod } from "../support/network-policy";

/*
 * The default stacks' NetworkPolicies, evaluated by the specification: the local cluster's controller is more lenient.
 * network-all-services.test.ts covers the optional services.
 */

const dns: Pod = { namespace: "kube-system", labels: { "k8s-app": "kube-dns" } };
const stranger: Pod = { namespace: "default", labels: {} };
const operator: Pod = { namespace: "operators", labels: {} };

for (const stack of stacks) {
  const objects = goldenObjects(stack);
  const policies = objects.filter(({ kind }) => kind === "NetworkPolicy");
  const may = (from: Peer, to: Peer, port: number, protocol?: string) =>
    allows(policies, { from, to, port, protocol });
  // No policy applies to host-network pods; they have a test of their own.
  const pods = podsOf(serviceObjects(stack)).filter(({ spec }) => !spec.hostNetwork);
  const named = (name: string) =>
    peerOf(podsOf(objects).find(({ object }) => object.metadata.name === name)!);
  const cache = named("cache");
  const keystone = named("keystone-api");
  const servers: [name: string, server: Pod, port: number][] = [
    ["database", database, 3306],
    ["queue's management API", queue, 15672],
    ["cache", cache, 11211],
  ];

  test(`${stack}: only its users reach the cache`, () => {
    for (const user of ["glance-api", "nova-conductor", "backup-direct-restore"])
      assert.ok(may(named(user), cache, 11211), user);
    const neighbor: Pod = { namespace: "openstack", labels: {} };
    for (const other of [neighbor, ...["heat-engine", "nova-novncproxy", "cinder-scheduler"].map(named)])
      for (const to of [cache, named("cache-proxy")])
        assert.ok(!may(other, to, 11211), JSON.stringify(other.labels));
  });

  test(`${stack}: only Keystone, Horizon and restores reach the token cache`, () => {
    const clients = podsOf(objects)
      .filter((pod) => may(peerOf(pod), named("token-cache"), 11211))
      .map(({ labels }) => `${labels["app.kubernetes.io/name"]}-${labels["app.kubernetes.io/component"]}`);
    assert.deepEqual(clients.sort(), [
      "backup-direct-restore",
      "horizon-dashboard",
      "keystone-api",
      "keystone-bootstrap",
      "keystone-credential-rotate",
      "keystone-trust-flush",
    ]);
  });

  test(`${stack}: every pod of a service reaches Keystone and DNS`, () => {
    for (const pod of pods) {
      const from = peerOf(pod);
      for (const protocol of ["UDP", "TCP"])
        assert.ok(may(from, dns, 53, protocol), `${pod.title} to DNS, ${protocol}`);
      if (pod.labels["app.kubernetes.io/name"] !== "keystone")
        assert.ok(may(from, keystone, 5000), `${pod.title} to Keystone`);
    }
  });

  for (const [name, server, port, variable] of [
    ["database", database, 3306, "DATABASE_PASSWORD"],
    ["queue", queue, 5672, "QUEUE_PASSWORD"],
  ] as const)
    test(`${stack}: the ${name} is reached by the services that use it`, () => {
      const uses = ({ containers }: RunsPods) => JSON.stringify(containers).includes(variable);
      const service = ({ labels }: RunsPods) => labels["app.kubernetes.io/name"];
      const users = new Set(pods.filter(uses).map(service));
      assert.ok(users.size > 0);
      for (const pod of pods)
        assert.equal(may(peerOf(pod), server, port), users.has(service(pod)), `${pod.title} to the ${name}`);
    });

  test(`${stack}: nobody outside the namespace reaches the database, cache and management API, except operators`, () => {
    for (const [name, server, port] of servers) {
      assert.ok(!may("outside", server, port), `the world to the ${name}`);
      assert.ok(!may(stranger, server, port), `another namespace to the ${name}`);
    }
    assert.ok(may(operator, database, 3306));
    assert.ok(may(operator, queue, 15672), "the topology operator speaks to the management API");
    assert.ok(!may(operator, cache, 11211));
  });

  test(`${stack}: host-network pods reach the queue and Keystone on other nodes, and no other server`, () => {
    const hosts = podsOf(serviceObjects(stack)).filter(({ spec }) => spec.hostNetwork);
    assert.ok(hosts.length > 0);
    for (const pod of hosts) {
      assert.ok(may(peerOf(pod), queue, 5672), `${pod.title} to the queue`);
      assert.ok(may(peerOf(pod), keystone, 5000), `${pod.title} to Keystone`);
      for (const [name, server, port] of servers)
        assert.ok(!may(peerOf(pod), server, port), `${pod.title} to the ${name}`);
    }
  });

  test(`${stack}: servers open no other port to the services`, () => {
    for (const pod of pods)
      for (const [server, port] of [
        [database, 5555],
        [queue, 15672],
        [queue, 25672],
      ] as const)
        assert.ok(!may(peerOf(pod), server, port), `${pod.title} to port ${port}`);
  });

  test(`${stack}: an API is open to everyone on its port; nothing else is open to anyone`, () => {
    for (const pod of pods) {
      const to = peerOf(pod);
      assert.equal(to.ports?.api !== undefined, pod.object.kind === "Deployment", pod.title);
      for (const from of ["outside", stranger] as const)
        for (const port of [22, 5000, 8778, 9292, 15000, 18778, 19292])
          assert.equal(may(from, to, port), port === to.ports?.api, `${pod.title} on port ${port}`);
    }
  });

  test(`${stack}: OVN's databases are reached by who asks them, and each one's servers by each other`, () => {
    const ovn = podsOf(ovnObjects(stack));
    const part = (name: string) =>
      peerOf(ovn.find(({ object }) => object.metadata.name.replace(/-[0-9a-f]{12}$/, "") === name)!);
    const [nb, sb] = [part("ovn-nb"), part("ovn-sb")];
    const neutron = named("neutron-api");
    for (const [to, port] of [
      [nb, 6641],
      [sb, 6642],
    ] as const) {
      assert.ok(may(neutron, to, port));
      for (const pod of ["ovn-northd", "ovn-init", "ovn-schema", "ovn-controller"])
        if (pod !== "ovn-controller" || to === sb) assert.ok(may(part(pod), to, port), `${pod} on ${port}`);
    }
    // The southbound one is open, as no policy selects Neutron's agents: who has not OVN's key is turned away there.
    for (const other of [stranger, "outside", named("nova-api"), keystone] as const) {
      assert.ok(!may(other, nb, 6641));
      for (const [to, port] of [
        [nb, 6643],
        [sb, 6644],
      ] as const)
        assert.ok(!may(other, to, port), `${port}`);
    }
    for (const [to, port, stranger] of [
      [nb, 6643, sb],
      [sb, 6644, nb],
    ] as const)
      assert.deepEqual(
        [may(to, to, port), may(stranger, to, port), may(neutron, to, port)],
        [true, false, false],
      );
  });

  test(`${stack}: the Kubernetes API is reached by the pods that have a right there`, () => {
    for (const pod of pods)
      assert.equal(may(peerOf(pod), "outside", 6443), pod.spec.automountServiceAccountToken, pod.title);
  });
}
