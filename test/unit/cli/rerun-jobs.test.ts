import assert from "node:assert/strict";
import { test } from "node:test";
import { jobsRestoreOf, restoreName } from "../../../components/backup/restore";
import { run } from "./run";
import { calls, config, give, giveLines, point, settings, state, useStubs, writeStack } from "./stubs";

useStubs();

const [before, after] = ["2026-12-22T01:14:59Z", "2026-12-22T01:15:00Z"];

function job(service: string, completionTime?: string, component = "db-sync") {
  const labels = { "app.kubernetes.io/name": service, "app.kubernetes.io/component": component };
  const outputs = { kind: "Job", metadata: { labels }, status: { completionTime } };
  return { urn: `${service}-${component}`, type: "kubernetes:batch/v1:Job", outputs };
}

/** Restores a cloud that has these Jobs, and returns the services whose Jobs run again. */
async function rerun(jobs: ReturnType<typeof job>[], backup: object, ...args: string[]): Promise<string[]> {
  give("state", { deployment: { ...state.deployment, resources: [...state.deployment.resources, ...jobs] } });
  giveLines({ ...point, ...backup });
  const previous = settings()["genestack:restore"];
  await run("restore", "latest", "--yes", ...args);
  const restore = settings()["genestack:restore"];
  const services = new Set(jobs.map(({ outputs }) => outputs.metadata.labels["app.kubernetes.io/name"]));
  return [...services].filter(
    (service) => jobsRestoreOf(restore, service) !== jobsRestoreOf(previous, service),
  );
}

const own = { origin: "namespace-1" };
const jobs = [
  job("keystone", before),
  job("glance", before),
  job("glance", after, "register"),
  job("neutron", before),
  job("neutron", after, "ovn-sync"),
  job("nova", undefined),
];

test("A restore reruns only the Jobs whose work the backup lacks, after one preview", async () => {
  assert.deepEqual(await rerun(jobs, own), ["glance", "nova"]);
  assert.equal(calls().match(/^pulumi preview/gm)!.length, 1);
});

test("The other Jobs stay as an earlier restore left them", async () => {
  writeStack({ ...config, restore: { point: "latest", at: "20261201T000000Z" } });
  assert.deepEqual(await rerun(jobs, own), ["glance", "nova"]);
  assert.deepEqual(await rerun([job("keystone", before), job("glance", before)], own), []);
});

test("All Jobs run again after a backup of another cluster, or of 96358fd", async () => {
  for (const backup of [{ origin: "elsewhere" }, {}]) {
    writeStack(config);
    assert.deepEqual(await rerun(jobs, backup), ["keystone", "glance", "neutron", "nova"]);
  }
});

test("All Jobs run again if a refresh has dropped a service's migration Job from the state", async () => {
  const api = job("glance", undefined, "api");
  api.outputs.kind = "Deployment";
  assert.deepEqual(await rerun([job("keystone", before), job("glance", before), api], own), []);
  assert.deepEqual(await rerun([job("keystone", before), api], own), ["keystone", "glance"]);
});

test("Restoring one service leaves the Jobs of the others, unless it is Keystone", async () => {
  assert.deepEqual(await rerun(jobs, own, "--services=glance"), ["glance"]);
  writeStack(config);
  assert.deepEqual(await rerun(jobs, own, "--services=keystone"), ["glance", "nova"]);
});

test("Designate always renews its zones", async () => {
  assert.deepEqual(await rerun([job("designate", before)], own), ["designate"]);
});

test("A restore that was edited by hand reruns all Jobs", async () => {
  await rerun(jobs, own);
  const edited = { ...settings()["genestack:restore"], point: "20260101T000000Z" };
  assert.equal(jobsRestoreOf(edited, "keystone"), restoreName(edited));
});
