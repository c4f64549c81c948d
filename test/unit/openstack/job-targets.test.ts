import assert from "node:assert/strict";
import { test } from "node:test";
import { ironic } from "../../../components/openstack/ironic";
import { keystone } from "../../../components/openstack/keystone";
import { nova } from "../../../components/openstack/nova";
import { ovnClient } from "../../../components/openstack/ovn/ovn-client";
import type { Pod, ServiceDescription } from "../../../components/service/description";
import { keysPod } from "../../../components/service/keys";
import { pythonCommand } from "../../../components/service/program";
import { serviceValues } from "../../../components/service/service-values";
import type { PodValues } from "../../../components/service/values";
import { around, description } from "./around";

const database = "database.openstack.svc:3306";
const identity = "keystone-api.openstack.svc:5000";

/** The arguments after `bash -c SCRIPT NAME SECONDS`. */
const targetsOf = (pod?: PodValues) => pod!.init?.["await-connections"]?.command.slice(5) ?? [];
const job = (pod: Pod, { scriptTargets }: Pick<ServiceDescription, "scriptTargets"> = {}) =>
  serviceValues(description({ jobs: { job: pod }, scriptTargets }), around()).jobs!.job!;

test("a migration waits for the database but not for Keystone, and the registration the other way round", () => {
  const { jobs } = serviceValues(description({ calls: ["ironic"] }), around());
  assert.deepEqual(targetsOf(jobs!["db-sync"]), [database]);
  assert.deepEqual(targetsOf(jobs!.register), [identity]);
});

test("Keystone's Jobs wait for its API only after it has started, and key rotation waits for nothing", () => {
  const { namespace, region, publicUrl } = around();
  const service = keystone({ namespace, region, publicUrl, services: ["keystone"] });
  const { jobs, cronJobs } = serviceValues(service, around({ keystone: undefined }));
  assert.deepEqual(targetsOf(jobs!.bootstrap), [database]);
  assert.deepEqual(targetsOf(jobs!.deregister), [identity]);
  assert.equal(cronJobs!["fernet-rotate"]!.init, undefined);
  assert.deepEqual(targetsOf(cronJobs!["credential-rotate"]), [database]);
  assert.deepEqual(Object.keys(cronJobs!["credential-rotate"]!.init!).sort(), [
    "await-connections",
    "migrate",
  ]);
});

test("a script waits for the APIs that it calls", () => {
  const { namespace, region, publicUrl, replicas } = around();
  const args = { namespace, region, publicUrl, replicas, keystone: around().keystone! };
  const compute = nova({ ...args, compute: { driver: "fake" }, neutron: { metadataSecret: "metadata" } });
  const flavors = job({ command: pythonCommand("flavors.py") }, compute);
  assert.deepEqual(targetsOf(flavors), [database, identity, "nova-api.openstack.svc:8774"]);
  const network = job({ command: pythonCommand("provider_network.py") }, ironic(args));
  assert.deepEqual(targetsOf(network), [identity, "neutron-api.openstack.svc:9696"]);
  assert.deepEqual(targetsOf(job(keysPod("fill", "secret"))), []);
  assert.deepEqual(targetsOf(job({ command: ["true"], databases: [] })), []);
});

test("one member of each OVN database is enough", () => {
  const ovn = ovnClient({ northbound: "ssl:nb-0:6641,ssl:nb-1:6641", southbound: "ssl:sb-0:6642" });
  assert.deepEqual(targetsOf(job({ command: ["sync"], ...ovn })), [
    database,
    "nb-0:6641,nb-1:6641",
    "sb-0:6642",
  ]);
});

test("the wait has neither the image nor the privileges of its pod", () => {
  const { init } = job({ command: ["x"], image: "other", privileges: { user: 0, privileged: true } });
  const { image, privileges } = init!["await-connections"]!;
  assert.deepEqual([image, privileges], [around().image, { user: 42424 }]);
});

test("a workload waits only if it says so, and never for the queue", () => {
  const api = description().workloads.api!;
  const { workloads } = serviceValues(
    description({ messaging: true, workloads: { api, eager: { ...api, awaitsDatabase: true } } }),
    around(),
  );
  assert.equal(workloads.api!.init, undefined);
  assert.deepEqual(targetsOf(workloads.eager), [database]);
});
