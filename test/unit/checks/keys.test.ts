import assert from "node:assert/strict";
import { test } from "node:test";
import { checkKeys } from "../../../components/checks/keys";
import { specOf } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";

const object = (kind, service, component, pod, status?) => ({
  apiVersion: "apps/v1",
  kind,
  metadata: {
    name: `${service}-${component}`,
    labels: { "app.kubernetes.io/name": service, "app.kubernetes.io/component": component },
  },
  spec: { template: { spec: pod } },
  status,
});

const workloads = [
  object("Deployment", "barbican", "api", { volumes: [{ secret: { secretName: "barbican-kek" } }] }),
  object("StatefulSet", "heat", "engine", {
    containers: [{ env: [{ valueFrom: { secretKeyRef: { name: "heat-encryption", key: "key" } } }] }],
  }),
];
const [empty, filled] = [new Map(), new Map([["key", undefined]])];

function check(secrets, settings = {}, jobs = []) {
  const spec = specOf(cloudSettings({ footprint: "aio", domain: "cloud.example.org", ...settings }));
  return checkKeys({ secrets: new Map(Object.entries(secrets)), workloads, jobs }, spec);
}

test("A missing or empty key Secret stops every update, once a workload reads it", () => {
  assert.deepEqual(check({ "barbican-kek": filled, "heat-encryption": filled }), []);
  assert.deepEqual(
    check({ "heat-encryption": empty }).map(({ what, blocks }) => [what, blocks]),
    [
      [
        "the Secret openstack/barbican-kek, which has the keys of deployment/barbican-api, is missing",
        "every update",
      ],
      [
        "the Secret openstack/heat-encryption, which has the keys of statefulset/heat-engine, is empty",
        "every update",
      ],
    ],
  );
});

test("The key of a service that the update removes is not needed", () => {
  assert.deepEqual(check({}, { services: ["keystone"] }), []);
});

test("A restore of the service may fill an empty Secret, but only until it has completed", () => {
  const secrets = { "barbican-kek": filled, "heat-encryption": empty };
  const restore = { point: "latest", at: "20270104T100000Z" };
  const completed = (name) => [
    object("Job", "backup", "restore", { initContainers: [{ command: [name] }] }, { completionTime: "2027" }),
  ];
  assert.equal(check(secrets, { restore }).length, 0);
  assert.equal(check(secrets, { restore }, completed("latest")).length, 0);
  assert.equal(check(secrets, { restore }, completed("latest at 20270104T100000Z")).length, 1);
  assert.equal(check(secrets, { restore: { ...restore, services: ["glance"] } }).length, 1);
  assert.equal(check({ "barbican-kek": filled }, { restore }).length, 1);
});
