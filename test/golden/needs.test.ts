import assert from "node:assert/strict";
import { test } from "node:test";
import { podSpec } from "../../components/chart/object";
import { backendFindings } from "../../components/checks/backends";
import { checkSecrets } from "../../components/checks/secrets";
import { specOf } from "../../settings/footprints";
import { cloudSettings } from "../../settings/read";
import { services } from "../../settings/services";
import { everything, objectsOf, previewSteps } from "../support/preview";
import { userSecrets } from "../support/user-secrets";

/* The preflight checks what the definitions declare, which must be what the pods use. */

async function render(settings: object) {
  const overlay = Object.fromEntries(
    Object.entries(settings).map(([key, value]) => [`genestack:${key}`, value]),
  );
  const steps = await previewSteps("base", { ...everything, ...overlay });
  return {
    objects: objectsOf(steps).map(({ object }) => object as any),
    spec: specOf(
      cloudSettings({ footprint: "base", domain: "cloud.example.org", release: "2026.1", ...settings }),
    ),
  };
}

const distinct = (items: string[]) => [...new Set(items)].sort();

test("The declared Secrets are those that the pods mount or read", async () => {
  const { objects, spec } = await render({
    ...userSecrets,
    imageRegistry: "genestack.local",
    release: "2026.1",
    ceilometer: {},
  });
  const needs = services.flatMap((service) => service.secretNeeds?.(spec) ?? []);
  const references = objects
    .flatMap((object): any => podSpec(object) ?? [])
    .flatMap(({ volumes = [], containers }) => [
      ...volumes.map(({ secret }) => ({ name: secret?.secretName })),
      ...containers.flatMap(({ env = [] }) => env.map(({ valueFrom }) => valueFrom?.secretKeyRef)),
    ])
    .filter((reference) => reference?.name?.startsWith("site-"));
  assert.deepEqual(distinct(needs.map(({ secret }) => secret)), distinct(references.map(({ name }) => name)));
  const variables = references.filter(({ key }) => key);
  assert.deepEqual(
    distinct(variables.map(({ name, key }) => `${name}/${key}`)),
    distinct(
      needs
        .filter(({ areOptions }) => areOptions)
        .flatMap(({ secret, keys }) => keys.map((key) => `${secret}/${key}`)),
    ),
  );
  // Without patches, the rendered objects must excuse no Secret and no key.
  for (const secrets of [new Map(), new Map(needs.map(({ secret }) => [secret, new Map()]))])
    assert.deepEqual(
      checkSecrets({ secrets, jobs: [] }, spec, objects),
      checkSecrets({ secrets, jobs: [] }, spec),
    );
});

test("The declared shared volumes are the ReadWriteMany claims", async () => {
  const { objects, spec } = await render({});
  const shared = objects.filter(
    ({ kind, spec }) => kind === "PersistentVolumeClaim" && spec.accessModes.includes("ReadWriteMany"),
  );
  assert.deepEqual(
    distinct(services.flatMap((service) => service.volumeNeeds?.(spec) ?? []).map(({ claim }) => claim)),
    distinct(shared.map(({ metadata }) => metadata.name)),
  );
});

test("The backends that the settings add are found in the workloads", async () => {
  const { objects: running } = await render({
    imageRegistry: "genestack.local",
    cinder: {
      backends: { nas: { type: "nfs", shares: ["10.0.0.9:/a"] } },
      backup: { type: "posix", size: "1Gi" },
    },
    designate: { pools: { internal: { nameServers: ["ns.example.org"] } } },
    octavia: { amphora: {} },
    database: { maxConnections: 3000 },
  });
  const { objects: next } = await render({
    imageRegistry: "genestack.local",
    cinder: { backends: { nas: { type: "nfs", shares: ["10.0.0.9:/b"] } } },
  });
  const kubectl = async ([verb]) =>
    verb === "get" ? JSON.stringify({ items: running }) : assert.fail("down");
  const found = await Promise.all(
    services.map(({ name, backends }) => (backends ? backendFindings(name, backends, next, kubectl) : [])),
  );
  assert.deepEqual(distinct(found.flat().map(({ what }) => /replaces (.*?),/.exec(what)![1]!)), [
    "cinder's NFS share 10.0.0.9:/a",
    "cinder's backup driver cinder.backup.drivers.posix.PosixBackupDriver",
    "designate's pool internal",
    "octavia's provider amphora",
  ]);
});
