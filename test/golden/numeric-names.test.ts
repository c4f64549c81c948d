import assert from "node:assert/strict";
import { test } from "node:test";
import { everything, objectsOf, previewSteps } from "../support/preview";
import { userSecrets } from "../support/user-secrets";

/* Kubernetes allows names such as 7200 or no. A chart that does not quote them renders a number or a boolean. */

const leavesOf = (value, path = "") =>
  typeof value === "object" && value !== null
    ? Object.entries(value).flatMap(([key, child]) => leavesOf(child, `${path}/${key}`))
    : [{ path, value }];

test("The names of a site's objects stay strings in every rendered object", async () => {
  const names = [];
  const name = () => {
    names.push(String(7200001 + names.length));
    return names.at(-1);
  };
  const settings = {
    ...JSON.parse(JSON.stringify(userSecrets).replaceAll(/site-[a-z0-9-]+/g, name)),
    imageRegistry: "genestack.local",
    release: "2026.1",
    ceilometer: {},
    storageClass: name(),
    gateway: { name: name(), namespace: name(), listener: name() },
    internalTls: { issuer: name() },
    monitoring: { enabled: true, grafanaNamespace: name() },
    nodes: { controlPlane: { labels: { pool: name() }, tolerations: [{ key: name(), value: name() }] } },
    nova: { computeGroups: { pinned: { label: { [name()]: name() } } } },
    ceph: { objectStorage: { url: `http://rgw.${name()}.svc` } },
  };
  const overlay = Object.entries(settings).map(([key, value]) => [`genestack:${key}`, value]);
  const steps = await previewSteps("base", { ...everything, ...Object.fromEntries(overlay) });
  const uses = objectsOf(steps)
    .flatMap(({ object }) => leavesOf(object, `${object.kind}/${object.metadata.name}`))
    .filter(({ value }) => names.includes(String(value)));
  assert.deepEqual(
    uses.filter(({ value }) => typeof value !== "string"),
    [],
  );
  assert.deepEqual([...new Set(uses.map(({ value }) => value))].sort(), names);
});
