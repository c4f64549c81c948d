import assert from "node:assert/strict";
import { test } from "node:test";
import { checkFilledSecrets } from "../../../components/checks/filled-secrets";
import { specOf } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";

const withPod = (kind, name, pod, status?) => ({
  apiVersion: kind === "Job" ? "batch/v1" : "apps/v1",
  kind,
  metadata: { name },
  spec: { template: { spec: pod } },
  status,
});
const completed = { completionTime: "2027-01-05T10:00:00Z" };
const job = (account, status) => withPod("Job", `${account}-1`, { serviceAccountName: account }, status);
const role = (name, secret, verb) => ({
  metadata: { name },
  rules: [{ resourceNames: [secret], verbs: [verb] }],
});
const mounting = (secretName) => ({ volumes: [{ secret: { secretName } }] });

const ovn = {
  secrets: new Map(),
  daemonSets: [withPod("DaemonSet", "ovn-controller", mounting("ovn-tls"))],
  jobs: [job("ovn-identity", completed), job("reader", completed)],
  roles: [role("ovn-identity", "ovn-tls", "patch"), role("reader", "ovn-tls", "get"), { rules: null }],
};

const check = (cluster, settings = {}) =>
  checkFilledSecrets(
    { workloads: [], daemonSets: [], jobs: [], roles: [], ...cluster },
    specOf(cloudSettings({ footprint: "aio", domain: "cloud.example.org", ...settings })),
  );

test("A missing or empty Secret stops every update, and the fix names the Job that fills it", () => {
  const [missing, ...others] = check(ovn);
  assert.deepEqual([missing.blocks, others], ["every update", []]);
  assert.match(missing.what, /openstack\/ovn-tls is missing/);
  assert.match(missing.remedy, /`kubectl delete jobs -n openstack ovn-identity-1`/);
  assert.match(check({ ...ovn, secrets: new Map([["ovn-tls", new Map()]]) })[0].what, /is empty/);
  assert.deepEqual(check({ ...ovn, secrets: new Map([["ovn-tls", new Map([["key", undefined]])]]) }), []);
});

test("An update continues if it will run that Job", () => {
  assert.deepEqual(check({ ...ovn, jobs: [] }), []);
  assert.deepEqual(check({ ...ovn, jobs: [...ovn.jobs, job("ovn-identity", { failed: 1 })] }), []);
});

test("A Secret is not needed before a pod reads it, or when its service is removed", () => {
  assert.deepEqual(check({ ...ovn, daemonSets: [] }), []);
  assert.deepEqual(check(ovn, { services: ["keystone"] }), []);
});

test("The key of the backup volume is needed unless backups go to a bucket", () => {
  const backups = {
    secrets: new Map(),
    jobs: [job("backup-key", completed), withPod("Job", "backup-before", mounting("backup-key"))],
    roles: [role("backup-key", "backup-key", "patch")],
  };
  const target = { type: "s3", endpoint: "https://s3.example.org", bucket: "cloud", secret: "store" };
  assert.match(check(backups)[0].what, /openstack\/backup-key is missing/);
  assert.deepEqual(check(backups, { backup: { target } }), []);
});
