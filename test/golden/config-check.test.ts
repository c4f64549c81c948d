import assert from "node:assert/strict";
import { test } from "node:test";
import { stackYaml } from "../../cli/update/stack-file";
import { previewFromNothing } from "../support/preview";
import { file, run } from "../unit/cli/run";

const cloud = {
  "genestack:footprint": "aio",
  "genestack:domain": "192.0.2.1",
  "genestack:services": ["keystone", "glance", "placement", "neutron", "nova"],
};

const check = (settings: object) =>
  run("config", "check", file("site.yaml", stackYaml({ config: { ...cloud, ...settings } })));

const flavors = (count: number) => {
  const flavor = { vcpus: 1, ram: 512, disk: 10, extraSpecs: { "hw:cpu_policy": "shared" } };
  const entries = Array.from({ length: count }, (_, index) => [`flavor-${index}`, flavor]);
  return { "genestack:resources": { flavors: Object.fromEntries(entries) } };
};

test("A stack file at the limit of its size passes the check and the preview", async () => {
  const { code, out } = await check(flavors(1200));
  assert.deepEqual([code, out.includes("only by itself")], [0, false], out);
  const preview = await previewFromNothing("aio", [], {
    "genestack:services": cloud["genestack:services"],
    ...flavors(1200),
  });
  assert.equal(preview.code, 0, preview.stdout.slice(-2000));
});

const patched = (target, patch) => ({ "genestack:glance": { patches: [{ target, patch }] } });

const withFilters = (...filters: string[]) => ({
  "genestack:nova": { config: { "nova.conf": { filter_scheduler: { enabled_filters: filters } } } },
});
const extraSpecs = { "aggregate_instance_extra_specs:gen": "2" };
const selectingFlavor = {
  "genestack:resources": { flavors: { fast: { vcpus: 1, ram: 512, disk: 1, extraSpecs } } },
};

test("The preview refuses a filter that was removed", async () => {
  const { code, stdout } = await previewFromNothing("aio", [], {
    "genestack:services": cloud["genestack:services"],
    ...withFilters("ComputeFilter", "AvailabilityZoneFilter"),
  });
  assert.notEqual(code, 0);
  assert.match(stdout, /enabled_filters .* lack AvailabilityZoneFilter/);
});

for (const [title, [settings, reason]] of Object.entries({
  "settings that Pulumi cannot pass": [flavors(1400), /Pulumi can pass only 128 KiB/],
  "settings that do not combine": [{ "genestack:internalTls": true }, /internalTls needs hostnames/],
  "a filter that was removed": [withFilters("AvailabilityZoneFilter"), /lack AvailabilityZoneFilter/],
  "a filter that a flavor lacks": [
    { ...withFilters("ComputeFilter"), ...selectingFlavor },
    /which the flavor fast needs/,
  ],
  "a patch that matches nothing": [patched({ kind: "Nothing" }, { spec: {} }), /Nothing/],
}))
  test(`genestack config check finds ${title}`, async () => {
    const { code, out } = await check(settings);
    assert.equal(code, 1);
    assert.match(out, reason);
  });
