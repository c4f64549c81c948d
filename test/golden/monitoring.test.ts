import assert from "node:assert/strict";
import { before, test } from "node:test";
import type { KubeObject } from "../../components/chart";
import { podsOf } from "../support/golden";
import { allows, type Pod } from "../support/network-policy";
import { objectsOf, previewSteps } from "../support/preview";

const preview = async (monitoring: object) =>
  objectsOf(
    await previewSteps("base", {
      "genestack:services": ["keystone", "neutron"],
      "genestack:internalTls": true,
      "genestack:monitoring": monitoring,
    }),
  );

let unwatched: Awaited<ReturnType<typeof preview>>;
let watched: typeof unwatched;
before(async () => {
  [unwatched, watched] = await Promise.all([
    preview({}),
    preview({ enabled: true, grafanaNamespace: "site" }),
  ]);
});

const ofKind = (...kinds: string[]) =>
  watched.map(({ object }) => object as KubeObject).filter(({ kind }) => kinds.includes(kind));

test("Monitoring changes nothing of the cloud", () => {
  for (const { urn, object } of unwatched)
    assert.deepEqual(watched.find((one) => one.urn === urn)?.object, object, urn);
});

test("Every API and every server is asked", () => {
  const targets = Object.fromEntries(
    ofKind("Probe").map(({ spec }) => [spec.jobName, spec.targets.staticConfig.static]),
  );
  assert.deepEqual(targets.api, [
    "https://keystone-api.openstack.svc:5000",
    "https://neutron-api.openstack.svc:9696",
  ]);
  assert.deepEqual([targets.database.length, targets.ovn.length], [3, 6]);
});

test("Metrics reach Prometheus, and nobody else", () => {
  const may = (from: Pod, to: Pod, port: number) => allows(ofKind("NetworkPolicy"), { from, to, port });
  const pod = (name: string): Pod => {
    const { labels, containers } = podsOf(
      ofKind("Deployment", "StatefulSet").filter(({ metadata }) => metadata.name === name),
    )[0]!;
    const ports = containers.flatMap(({ ports = [] }) =>
      ports.map((port: any) => [port.name, port.containerPort]),
    );
    return { namespace: "openstack", labels, ports: Object.fromEntries(ports) };
  };
  const prometheus = {
    namespace: "openstack-monitoring",
    labels: { "app.kubernetes.io/name": "prometheus" },
  };
  const stranger = { ...prometheus, namespace: "default" };
  for (const name of ["api", "database", "kubernetes", "openstack", "ovn"]) {
    const exporter = pod(`exporters-${name}`);
    assert.ok(may(prometheus, exporter, exporter.ports!.server!), name);
    assert.ok(!may(stranger, exporter, exporter.ports!.server!), name);
  }
  assert.ok(may(pod("exporters-api"), pod("keystone-api"), 5000));
  assert.ok(may(pod("exporters-ovn"), pod("ovn-nb"), 6641));
  assert.ok(!may(pod("exporters-api"), pod("ovn-nb"), 6641));
  assert.ok(!may(stranger, prometheus, 9090));
  const grafana = { namespace: "site", labels: { "app.kubernetes.io/name": "grafana" } };
  assert.ok(may(grafana, prometheus, 9090));
  assert.ok(!may({ ...grafana, labels: {} }, prometheus, 9090));
});

test("Nothing of it may read the cloud's Secrets or whole tables", () => {
  const added = watched
    .filter(({ urn }) => !unwatched.some((one) => one.urn === urn))
    .map(({ object }) => object);
  const readers = added.filter(({ rules }) => /secrets|\*/.test(JSON.stringify(rules ?? [])));
  assert.deepEqual(
    readers.map(({ metadata }) => metadata.namespace),
    ["openstack-monitoring"],
  );
  const grants = added.filter(({ kind }) => kind === "Grant").map(({ spec }) => spec);
  assert.deepEqual([...new Set(grants.map(({ database }) => database))], ["neutron"]);
  for (const privilege of grants.flatMap(({ privileges }) => privileges))
    assert.match(privilege, /^SELECT \(`\w+`\)$/);
});
