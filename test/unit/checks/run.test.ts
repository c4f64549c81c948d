import assert from "node:assert/strict";
import { test } from "node:test";
import { allChecks, checksFor } from "../../../components/checks";
import { warning } from "../../../components/live/check";
import { healthChecks } from "../../../components/checks/health";
import { otherOpenstack } from "../../../components/checks/other-openstack";
import { runChecks, textOfNotRun } from "../../../components/live/run-checks";
import { liveCloud } from "../../../components/live/facts";
import { errorOf } from "../../../lib/kube/error";
import { cloudSettings } from "../../../settings/read";

const idsFor = (more) =>
  checksFor(cloudSettings({ footprint: "aio", domain: "example.org", ...more })).map(({ id }) => id);

test("Every check has an ID of its own", () => {
  const checks = new Set([...allChecks, ...healthChecks]);
  assert.equal(new Set([...checks].map(({ id }) => id)).size, checks.size);
});

test("A check is skipped by its ID, unless it guards data or does not exist", () => {
  assert.ok(idsFor({}).includes("platform"));
  assert.ok(!idsFor({ skipChecks: ["platform"] }).includes("platform"));
  assert.throws(() => idsFor({ skipChecks: ["lost-keys"] }), /lost-keys guards data/);
  assert.throws(() => idsFor({ skipChecks: ["platfrom"] }), /no check "platfrom".*platform/);
});

test("A service's checks run only if it is installed", () => {
  assert.ok(idsFor({}).includes("ovn-spread"));
  assert.ok(!idsFor({ services: ["keystone"] }).includes("ovn-spread"));
});

test("The runner reads each fact once, and names the checks that it could not run", async () => {
  const calls = [];
  const live = liveCloud(async ([, kind]) => {
    calls.push(kind);
    if (kind === "roles") throw errorOf("get roles", "Error from server (Forbidden): roles", "");
    return '{"items": []}';
  });
  const check = (id, ...needs) => ({ id, needs, run: () => [warning("wrong", "fix it")] });
  const checks = [check("a", "nodes"), check("b", "nodes"), check("c", "roles"), check("d", "rendered")];

  const { findings, notRun } = await runChecks(checks, live, undefined);

  assert.deepEqual(
    [findings.map(({ id }) => id), calls],
    [
      ["a", "b"],
      ["nodes", "roles"],
    ],
  );
  assert.match(textOfNotRun(notRun), /run: c \(.*Forbidden.*\)\n.*run: d \(only a preview/);
});

test("A namespace with an OpenStack of openstack-helm is refused, unless this cloud already runs in it", () => {
  const workload = (labels, namespace = "openstack") => ({
    kind: "Deployment",
    metadata: { name: "keystone-api", namespace, labels },
  });
  const theirs = { release_group: "keystone", application: "keystone" };
  const ours = workload({ "app.kubernetes.io/part-of": "genestack", "app.kubernetes.io/component": "api" });
  const blocks = (...workloads) =>
    otherOpenstack.run({ workloads, daemonSets: [] }).map(({ blocks }) => blocks);
  assert.deepEqual(blocks(workload(theirs)), ["every update"]);
  assert.deepEqual(blocks(workload(theirs, "operators")), []);
  assert.deepEqual(blocks(workload(theirs), ours), []);
});
