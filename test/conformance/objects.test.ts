// @needs aio
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { attempt } from "../../lib/run";
import { serviceNames } from "../../settings/schema";
import { kubectl } from "../support/cloud";
import { objectsOf, previewSteps } from "../support/preview";
import { userSecrets } from "../support/user-secrets";

/**
 * Every object goes to the real API server, with the real CRDs and webhooks, as a dry run. Namespaced ones go to
 * namespaces of their own, so that nothing that runs stands in the way (immutable fields).
 */
const namespaces: Record<string, string> = {
  openstack: "conformance-openstack",
  operators: "conformance-operators",
};

before(async () => {
  for (const name of Object.values(namespaces)) await attempt("kubectl", ["create", "namespace", name]);
});
after(() => kubectl("delete", "namespace", "--wait=false", ...Object.values(namespaces)));

/** The same entries under names of that length. */
const lengthened = (entries: object, length: number) =>
  Object.fromEntries(Object.entries(entries).map(([name, value]) => [name.padEnd(length, "x"), value]));

const { keystone, glance, cinder, gnocchi, magnum } = userSecrets;
const backends = {
  ...cinder.backends,
  lvm: { type: "lvm", volumeGroup: "cinder", nodes: { storage: "lvm" } },
  nfs: { type: "nfs", shares: ["10.0.0.9:/volumes"] },
};
const longestNames = {
  "genestack:services": serviceNames,
  "genestack:imageRegistry": "genestack.local",
  "genestack:release": "2026.1",
  "genestack:nodeCertificates": true,
  "genestack:internalTls": { issuer: "7200" },
  "genestack:storageClass": "7200",
  "genestack:gateway": { name: "on", namespace: "no", listener: "443" },
  "genestack:keystone": {
    domains: lengthened(keystone.domains, 64),
    identityProviders: lengthened(keystone.identityProviders, 32),
  },
  "genestack:glance": { stores: lengthened(glance.stores, 26) },
  "genestack:cinder": { ...cinder, backends: lengthened(backends, 26) },
  "genestack:nova": { computeGroups: lengthened({ pinned: { label: { no: "yes" } } }, 30) },
  "genestack:designate": { pools: lengthened({ internal: { nameServers: ["ns.example.org"] } }, 20) },
  "genestack:gnocchi": gnocchi,
  "genestack:magnum": magnum,
};

for (const [title, stack, overlay] of [
  ["aio", "aio", {}],
  ["base", "base", {}],
  ["all services, with the longest names that the settings allow", "base", longestNames],
] as const)
  test(`The API server accepts every object of ${title}`, async () => {
    const objects = objectsOf(await previewSteps(stack, overlay))
      .map(({ object }) => prepare(object))
      // `aio` installs the CRD of that policy only with internal TLS.
      .filter(({ kind }) => kind !== "Namespace" && kind !== "BackendTLSPolicy");
    assert.ok(objects.length > 100, `${objects.length} objects`);
    const list = JSON.stringify({ apiVersion: "v1", kind: "List", items: objects });
    const args = [
      "apply",
      "--dry-run=server",
      "--server-side",
      "--force-conflicts",
      "--field-manager=conformance",
      "-f",
      "-",
    ];
    const result = await attempt("kubectl", args, { input: list, timeout: 240 });
    assert.equal(result.stderr.trim(), "");
    assert.equal(result.stdout.trim().split("\n").length, objects.length);
  });

test("The API server refuses a wrong object: the check can fail", async () => {
  const wrong = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "wrong" },
    spec: { replica: 1 },
  };
  const args = ["apply", "--dry-run=server", "--server-side", "-n", namespaces.openstack!, "-f", "-"];
  assert.notEqual((await attempt("kubectl", args, { input: JSON.stringify(wrong) })).code, 0);
});

function prepare(object: Record<string, any>): Record<string, any> {
  const copy = structuredClone(object);
  if (copy.metadata.namespace)
    copy.metadata.namespace = namespaces[copy.metadata.namespace] ?? copy.metadata.namespace;
  // The running cloud has its own ports already.
  for (const port of copy.kind === "Service" ? copy.spec.ports : []) if (port.nodePort) port.nodePort += 1;
  for (const field of ["data", "stringData"])
    if (copy.kind === "Secret" && copy[field])
      copy[field] = field === "data" ? {} : typeof copy[field] === "string" ? {} : copy[field];
  return copy;
}
