import assert from "node:assert/strict";
import { before, test } from "node:test";
import { serviceNames } from "../../settings/schema";
import { objectsOf, type Overlay, previewSteps } from "../support/preview";

/* What a changed option restarts or runs again. */

type Objects = Map<string, Record<string, any>>;

const all = { "genestack:services": serviceNames };

async function render(overlay: Overlay): Promise<Objects> {
  const found = objectsOf(await previewSteps("aio", { ...all, ...overlay }));
  const nameOf = ({ kind, metadata }: any) => `${kind} ${metadata.name.replace(/-[0-9a-f]{12}$/, "")}`;
  return new Map(found.map(({ object }) => [nameOf(object), object]));
}

let unchanged: Objects;
before(async () => void (unchanged = await render({})));

const changed = (objects: Objects, kinds: RegExp): string[] =>
  [...objects]
    .filter(([, { kind }]) => kinds.test(kind))
    .filter(([name, object]) => JSON.stringify(object) !== JSON.stringify(unchanged.get(name)))
    .map(([name]) => name)
    .sort();

const workloads = /^(Deployment|StatefulSet|DaemonSet)$/;
const config = (file: string, groups: object) => ({ config: { [file]: groups } });

test("Debug logging restarts every service and runs no Job, but Jobs that run later get it", async () => {
  const services = serviceNames.filter((name) => name !== "horizon" && name !== "skyline");
  const fileOf = (name: string) => (/^(glance|freezer)$/.test(name) ? `${name}-api.conf` : `${name}.conf`);
  const objects = await render(
    Object.fromEntries(
      services.map((name) => [`genestack:${name}`, config(fileOf(name), { DEFAULT: { debug: true } })]),
    ),
  );
  assert.deepEqual(changed(objects, /^Job$/), []);
  for (const name of services) {
    assert.match(changed(objects, workloads).join("\n"), new RegExp(` ${name}-`));
    assert.match(objects.get(`ConfigMap ${name}-job-config`)!.data[fileOf(name)], /^debug = true$/m);
  }
  const { volumes } = objects.get("Job nova-db-sync")!.spec.template.spec;
  assert.deepEqual(volumes.find(({ name }: any) => name === "config").projected.sources, [
    { configMap: { name: "nova-job-config" } },
  ]);
});

test("Options of nova-compute restart it alone, and a Job runs again for an option that it depends on", async () => {
  const objects = await render({
    "genestack:nova": config("nova.conf", {
      DEFAULT: { cpu_allocation_ratio: 8 },
      libvirt: { cpu_mode: "none" },
    }),
    "genestack:gnocchi": config("gnocchi.conf", {
      archive_policy: { default_aggregation_methods: ["mean"] },
    }),
  });
  const ofNova = changed(objects, workloads).filter((name) => !name.includes(" gnocchi-"));
  assert.deepEqual(ofNova, ["DaemonSet nova-compute", "StatefulSet nova-compute-ironic"]);
  assert.deepEqual(changed(objects, /^Job$/), ["Job gnocchi-db-sync"]);
});

test("An option of Nova's APIs restarts them alone, and Jobs get a patched file", async () => {
  const data = {
    "placement.conf": `${unchanged.get("ConfigMap placement-conf")!.data["placement.conf"]}# patched\n`,
  };
  const objects = await render({
    "genestack:nova": config("nova.conf", { api: { max_limit: 500 } }),
    "genestack:placement": {
      patches: [{ target: { kind: "ConfigMap", name: "placement-conf" }, patch: { data } }],
    },
  });
  assert.deepEqual(changed(objects, workloads), [
    "Deployment nova-api",
    "Deployment nova-metadata",
    "Deployment placement-api",
  ]);
  assert.deepEqual(changed(objects, /^Job$/), []);
  assert.deepEqual(objects.get("ConfigMap placement-job-config")!.data, data);
});
