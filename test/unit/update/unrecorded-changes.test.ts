import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { reapplyUnrecordedChanges, unrecordedVersion } from "../../../components/update/unrecorded-changes";

const key = "genestack.io/reapplied-after";
const labels = { "app.kubernetes.io/name": "nova" };
const wanted = {
  apiVersion: "apps/v1",
  kind: "DaemonSet",
  metadata: { name: "nova-compute", namespace: "openstack", labels },
};
const type = "kubernetes:apps/v1:DaemonSet";

/** @param days the day of each field manager's last change */
function stored(generation, days, marker = undefined) {
  const managedFields = Object.entries(days).map(([manager, day]) => ({
    manager,
    time: `2026-01-0${day}T00:00:00Z`,
  }));
  const metadata = { generation, managedFields, labels: { ...labels, [key]: marker } };
  return { ...wanted, metadata: { ...wanted.metadata, ...metadata } };
}

function markerOf(recorded, live) {
  const workloads = { recorded: recorded ? [recorded] : [], live: live ? [live] : [] };
  const { props } = reapplyUnrecordedChanges(Promise.resolve(workloads))({ type, props: wanted, opts: {} });
  return props.metadata.labels[key];
}

const manager = "pulumi-kubernetes-0a1b2c3d";
const recorded = stored(1, { [manager]: 1 });

test("A workload that Pulumi has changed without recording it gets a new label value", async () => {
  assert.equal(await markerOf(recorded, stored(2, { [manager]: 2 })), "2026-01-02T000000Z");
  const [once, twice] = [stored(3, { [manager]: 3 }, "first"), stored(4, { [manager]: 4 }, "first")];
  assert.equal(await markerOf(once, twice), "2026-01-04T000000Z");
});

test("The value stays afterwards, also in a preview without a cluster", async () => {
  const reapplied = stored(3, { [manager]: 3 }, "first");
  for (const live of [reapplied, undefined]) assert.equal(await markerOf(reapplied, live), "first");
});

test("Changes by others, changes of metadata alone, and new workloads get no label", async () => {
  for (const live of [stored(2, { [manager]: 1, "kubectl-rollout": 2 }), stored(1, { [manager]: 2 })])
    assert.equal(await markerOf(recorded, live), undefined);
  assert.equal(await markerOf(undefined, recorded), undefined);
});

test("The guards get the cluster's version of such an object, and of no other", () => {
  const [changed, scaled] = [stored(2, { [manager]: 2 }), stored(2, { [manager]: 1, autoscaler: 2 })];
  assert.equal(unrecordedVersion(wanted, { recorded: [recorded], live: [changed] }), changed);
  assert.equal(unrecordedVersion(wanted, { recorded: [recorded], live: [scaled] }), undefined);
});

test("Labels that are an Output are left alone", () => {
  const props = { ...wanted, metadata: { ...wanted.metadata, labels: pulumi.output(labels) } };
  const transform = reapplyUnrecordedChanges(Promise.resolve({ recorded: [], live: [] }));
  assert.equal(transform({ type, props, opts: {} }), undefined);
});
