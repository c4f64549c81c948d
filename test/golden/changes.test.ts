import assert from "node:assert/strict";
import { test } from "node:test";
import { stringify } from "yaml";
import { inSandbox } from "../support/sandbox";

/** What Pulumi knows of a cloud with one server of the database, as far as it matters here. */
function state(stack: string) {
  const urn = (type: string, name: string) => `urn:pulumi:${stack}::genestack::${type}::${name}`;
  const root = urn("pulumi:pulumi:Stack", `genestack-${stack}`);
  const provider = urn("pulumi:providers:kubernetes", "cluster");
  const cloud = urn("genestack:index:Cloud", "cloud");
  const database = urn("genestack:index:Cloud$genestack:infrastructure:Database", "database");
  const server = "kubernetes:k8s.mariadb.com/v1alpha1:MariaDB";
  const inputs = {
    apiVersion: "k8s.mariadb.com/v1alpha1",
    kind: "MariaDB",
    metadata: { name: "database", namespace: "openstack" },
    spec: { image: "mariadb:99.1", replicas: 1, storage: { size: "5Gi" } },
  };
  const id = "00000000-0000-4000-8000-000000000000";
  const resources = [
    { urn: root, custom: false, type: "pulumi:pulumi:Stack" },
    { urn: provider, custom: true, type: "pulumi:providers:kubernetes", id, parent: root, inputs: {} },
    { urn: cloud, custom: false, type: "genestack:index:Cloud", parent: root },
    { urn: database, custom: false, type: "genestack:infrastructure:Database", parent: cloud },
    {
      urn: urn(`genestack:index:Cloud$genestack:infrastructure:Database$${server}`, "database-mariadb"),
      custom: true,
      type: server,
      id: "openstack/database",
      parent: database,
      provider: `${provider}::${id}`,
      inputs,
      outputs: { ...inputs, __inputs: inputs },
    },
  ];
  return { version: 3, deployment: { manifest: { time: "2026-01-01T00:00:00Z" }, resources } };
}

test("A change that the database cannot follow is refused by the preview, which needs no cluster for it", async () => {
  const config = {
    "genestack:footprint": "aio",
    "genestack:domain": "192.0.2.1",
    "genestack:services": ["keystone"],
    "genestack:database": { replicas: 3, storage: { size: "1Gi" } },
  };
  const files = { "Pulumi.aio.yaml": stringify({ config }), "state.json": JSON.stringify(state("aio")) };
  await inSandbox("aio", { files, links: ["index.ts"] }, async ({ pulumi }) => {
    const imported = await pulumi("stack", "import", "--file", "state.json");
    assert.equal(imported.code, 0, imported.stderr);
    const { code, stdout, stderr } = await pulumi("preview");
    assert.notEqual(code, 0, "the preview accepted it");
    const said = stdout + stderr;
    assert.match(
      said,
      /cannot change from one MariaDB node to 3 MariaDB nodes: .*\n +fix: set genestack:database\.replicas to 1/,
    );
    assert.match(said, /cannot resize volumes from 5Gi to 1Gi: .*\n +fix: set the size to 5Gi or more/);
    assert.match(said, /cannot downgrade from 99\.1 to .*\n +fix: keep spec\.image at mariadb:99\.1/);
  });
});
