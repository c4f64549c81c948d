import assert from "node:assert/strict";
import { test } from "node:test";
import { rerunSupersededJobs } from "../../../components/update/superseded-jobs";

const key = "genestack.io/rerun-after";
const completed = { completionTime: "2026-01-01T00:00:00Z" };

function job(component, hash, { day = 1, status = completed, annotations = undefined } = {}) {
  const labels = { "app.kubernetes.io/part-of": "genestack", "app.kubernetes.io/component": component };
  const name = `nova-${component}-${hash.repeat(12)}`;
  return {
    kind: "Job",
    metadata: { name, labels, uid: `uid-${hash}`, creationTimestamp: `2026-01-0${day}T00:00:00Z` },
    spec: { template: { metadata: { annotations } } },
    status,
  };
}

/** The annotations of the wanted Job's pods, on a cluster with these Jobs. */
async function annotationsOf(wanted, ...live) {
  const transform = rerunSupersededJobs(Promise.resolve(live));
  const { props } = transform({ type: "kubernetes:batch/v1:Job", props: wanted, opts: {} }) ?? {
    props: wanted,
  };
  const annotations = await props.spec.template.metadata.annotations;
  return annotations && { ...annotations, [key]: await annotations[key] };
}

const first = job("register", "a");

test("A Job is replaced if another version of it has started since, even one that failed", async () => {
  for (const status of [completed, { failed: 1 }, { ready: 1 }])
    assert.deepEqual(await annotationsOf(first, first, job("register", "b", { day: 2, status })), {
      [key]: "uid-b",
    });
});

test("Its other annotations stay", async () => {
  const wanted = job("register", "a", { annotations: { secret: "1" } });
  assert.deepEqual(await annotationsOf(wanted, wanted, job("register", "b", { day: 2 })), {
    secret: "1",
    [key]: "uid-b",
  });
});

test("It is replaced once, whether or not the other version is still there", async () => {
  const rerun = job("register", "a", { day: 3, annotations: { [key]: "uid-b" } });
  for (const others of [[], [job("register", "b", { day: 2 })]])
    assert.deepEqual(await annotationsOf(first, rerun, ...others), { [key]: "uid-b" });
});

test("Nothing changes for a new Job, or beside a Job that is older, unstarted or of another kind", async () => {
  assert.equal(await annotationsOf(first, job("register", "b", { day: 2 })), undefined);
  const others = [job("register", "b", { day: 2, status: { ready: 0 } }), job("flavors", "b", { day: 2 })];
  assert.equal(await annotationsOf(first, first, ...others), undefined);
  const later = job("register", "c", { day: 3 });
  assert.equal(await annotationsOf(later, first, later), undefined);
});

test("Schema migrations and restores never run again", async () => {
  for (const component of ["db-sync", "db-contract", "schema", "restore"]) {
    const wanted = job(component, "a");
    assert.equal(await annotationsOf(wanted, wanted, job(component, "b", { day: 2 })), undefined, component);
  }
});
