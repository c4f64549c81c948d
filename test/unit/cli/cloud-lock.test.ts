import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { requireUnlocked } from "../../../lib/cloud-lock";
import { errorOf } from "../../../lib/kube/error";
import { run } from "./run";
import { calls, folder, give, useStubs } from "./stubs";

useStubs();

const read = (file) => readFileSync(join(folder, file), "utf8");
const free = { metadata: { resourceVersion: "9" }, spec: {} };
const held = (resourceVersion, leaseDurationSeconds = 60) => ({
  metadata: { resourceVersion },
  spec: { holderIdentity: "a drain", acquireTime: "2027-01-02T03:04:05.678000Z", leaseDurationSeconds },
});

for (const command of ["restore latest", "rollback 1", "upgrade 2025.1 --apply"])
  test(`${command} changes nothing while another command holds the lock`, async () => {
    give("lease", held("RENEWED"));
    await assert.rejects(
      run(...command.split(" "), "--yes"),
      /is locked.*: a drain has been running since 2027-01-02T03:04:05Z\n {2}fix: /,
    );
    assert.doesNotMatch(calls(), /^kubectl create|^pulumi (up|preview)/m);
    assert.equal(read("locks"), "");
  });

test("A command names its lock to Pulumi, and releases it after a failure", async () => {
  give("up", 'printf %s "$GENESTACK_LOCK_HOLDER" >holder; exit 1');
  await assert.rejects(run("restore", "latest", "--yes"), /the update failed/);
  const [acquired, ...patches] = read("locks").trim().split("\n");
  const { metadata, spec } = JSON.parse(acquired.slice(acquired.indexOf("{")));
  assert.deepEqual([metadata.resourceVersion, spec.holderIdentity], ["1", read("holder")]);
  assert.deepEqual(JSON.parse(patches.at(-1).split("--patch=")[1]), [
    { op: "test", path: "/spec/holderIdentity", value: spec.holderIdentity },
    { op: "add", path: "/spec", value: {} },
  ]);
});

test("A restore into a cluster without the namespace needs no lock", async () => {
  const error = 'Error from server (NotFound): error when creating "STDIN": namespaces "openstack" not found';
  give("fault", `[ "$1" != create ] || { echo '${error}' >&2; exit 1; }`);
  for (const absent of ["lease", "cronjob", "workloads"]) give(absent, "");
  give("state", { deployment: {} });
  assert.equal((await run("restore", "latest", "--yes")).code, 0);
  assert.match(calls(), /^kubectl create[^]*^pulumi up/m);
  assert.equal(read("locks"), "");
});

/** Runs the check against these successive states of the Lease, and returns the patches that it sent. */
async function check(leases, patch = async () => "") {
  const patches = [];
  const kubectl = async ([verb, ...args]) => {
    if (verb === "get") return JSON.stringify(leases.shift());
    patches.push(args.at(-1));
    return patch();
  };
  await requireUnlocked(kubectl, () => {});
  assert.deepEqual(leases, []);
  return patches;
}

test("The update of the lock's own holder is not delayed", async (context) => {
  process.env.GENESTACK_LOCK_HOLDER = "a drain";
  context.after(() => delete process.env.GENESTACK_LOCK_HOLDER);
  assert.deepEqual(await check([held("1")]), []);
});

test("An old lock is not freed before it was watched for its duration", async () => {
  assert.deepEqual(await check([held("1"), held("1"), free]), []);
});

test("A lock that nobody renews is freed, on the condition that it has not changed", async () => {
  assert.deepEqual(await check([held("1", 0), free]), [
    '--patch={"metadata":{"resourceVersion":"1"},"spec":null}',
  ]);
  const refuse = (reason) => () => Promise.reject(errorOf("patch", `Error from server (${reason})`, ""));
  await assert.rejects(check([held("1", 0), held("2")], refuse("Conflict")), /is locked/);
  await assert.rejects(check([held("1", 0)], refuse("Forbidden")), /Forbidden/);
});
