import assert from "node:assert/strict";
import { test } from "node:test";
import type { Load, Measured } from "../../../../local/load/generator";
import type { PodState } from "../../../../local/load/pods";
import { faults, median, operationsTable, servicesTable } from "../../../../local/load/report";

const measured = (over: Partial<Measured> = {}): Measured => ({
  service: "neutron",
  operation: "list of ports",
  seconds: 2,
  calls: [100, 300, 200, 1000],
  longest: 1200,
  refused: 5,
  failures: [],
  before: { pods: { a: 1, other: 7 }, all: 10 },
  // One pod of the service has come meanwhile.
  after: { pods: { a: 1.5, b: 0.5, other: 8 }, all: 12 },
  ...over,
});

const pod = (uid: string, over: Partial<PodState> = {}): PodState => ({
  uid,
  name: `neutron-api-${uid}`,
  service: "neutron",
  ready: true,
  restarts: 0,
  ...over,
});
const other = pod("other", { name: "database-0", service: "mariadb" });

const load = (over: Partial<Load> = {}): Load => ({
  measured: [measured()],
  firstCalls: [
    { service: "neutron", milliseconds: 40, failure: "" },
    { service: "neutron", milliseconds: 60, failure: "" },
  ],
  interrupted: false,
  ...over,
});

const cells = (table: string) => table.split("\n").map((line) => line.trim().split(/ {2,}/));

test("Half of the values are not above the median", () => {
  assert.equal(median([3, 1, 2]), 2);
  assert.equal(median([10, 9, 1, 2]), 2);
  assert.equal(median([]), undefined);
});

test("Each operation has its times, and what 1,000 calls cost the service's pods and all pods", () => {
  const [header, row] = cells(operationsTable([measured()], [pod("a"), pod("b"), other]));
  assert.deepEqual(Object.fromEntries(header!.map((name, column) => [name, row![column]])), {
    service: "neutron",
    operation: "list of ports",
    "calls/s": "2.0",
    "median s": "0.20",
    "worst s": "1.00",
    "request s": "1.20",
    refused: "5",
    failed: "0",
    "own CPU s": "250.0",
    "all CPU s": "500.0",
  });
});

test("An operation that was never done has no times", () => {
  const [, row] = cells(operationsTable([measured({ calls: [] })], [pod("a")]));
  assert.deepEqual(row!.slice(2), ["0.0", "-", "-", "1.20", "5", "0", "-", "-"]);
});

test("Services are compared with before, and all other pods are one row", () => {
  const after = [pod("a", { restarts: 3 }), pod("b", { ready: false }), other];
  const [, ...rows] = cells(servicesTable(load(), [pod("a", { restarts: 2 }), other], after));
  assert.deepEqual(rows, [
    ["neutron", "1 of 2", "1", "0.04", "0.06"],
    ["others", "1 of 1", "0", "-", "-"],
  ]);
});

test("A cloud that has stood the load has no faults, though it refused calls", () => {
  const pods = [pod("a", { restarts: 2 }), other];
  assert.deepEqual(faults(load(), pods, pods), []);
});

test("Failures, requests of more than 245 s and broken pods are faults", () => {
  const failures = [{ status: "500", count: 2, message: "the cause" }];
  const found = faults(
    load({
      measured: [measured({ failures }), measured({ longest: 245_001 }), measured({ longest: 245_000 })],
      firstCalls: [{ service: "neutron", milliseconds: 40, failure: "no answer" }],
      failure: "cannot log in",
    }),
    [pod("a"), other],
    [pod("a", { ready: false }), { ...other, restarts: 1 }],
  );
  assert.deepEqual(found, [
    "the load generator gave up: cannot log in",
    "neutron, list of ports: 2 failed with 500, the first one: the cause",
    "neutron, list of ports: a request took 245.00 s",
    "neutron, a single call: no answer",
    "the pod neutron-api-a is not ready",
    "restarts of the pod database-0: 1",
  ]);
});
