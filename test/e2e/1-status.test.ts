// @needs cloud
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { attempt, run } from "../../lib/run";
import { eventually, kubectl, kubectlJson, namespace } from "../support/cloud";
import { cloudFaults } from "../support/cloud-faults";
import { genestack, inProject, skipCheckpoints } from "../support/operator";

const inCloud = (...args: string[]) => kubectl("-n", namespace, ...args);
const read = (...args: string[]) => kubectlJson("get", "-n", namespace, ...args);
const patch = (object: string, fields: object, ...flags: string[]) =>
  inCloud("patch", object, "--type=merge", `--patch=${JSON.stringify(fields)}`, ...flags);
const suspend = (suspend: boolean) => patch("cronjob/backup-points", { spec: { suspend } });

const untilStatus = (exitCode: number, pattern: RegExp) =>
  eventually(`the status ${pattern}`, 290, async () => {
    const { code, stdout, stderr } = await attempt("genestack", ["status"], inProject);
    assert.match(stdout + stderr, pattern);
    assert.equal(code, exitCode, stdout + stderr);
    return true;
  });
const untilHealthy = () => untilStatus(0, /^ok /);

async function stop(workload: string) {
  const { spec } = await read(workload);
  await inCloud("scale", workload, "--replicas=0");
  return () => inCloud("scale", workload, `--replicas=${spec.replicas}`);
}

async function failScheduledBackup() {
  const { spec } = await read("cronjob/backup-points");
  // Not as a change by hand, which the status would report too.
  const set = (schedule: string, activeDeadlineSeconds: number | null) =>
    patch(
      "cronjob/backup-points",
      { spec: { schedule, jobTemplate: { spec: { activeDeadlineSeconds } } } },
      "--field-manager=before-first-apply",
    );
  await set("* * * * *", 1);
  return async () => {
    await set(spec.schedule, spec.jobTemplate.spec.activeDeadlineSeconds ?? null);
    await genestack("backup");
  };
}

async function leaveWithoutNode() {
  const cordon = (verb: string) => kubectl(verb, "--selector=kubernetes.io/hostname");
  await cordon("cordon");
  await inCloud(
    "delete",
    "pods",
    "--wait=false",
    "--selector=app.kubernetes.io/name=placement,pod-template-hash",
  );
  return () => cordon("uncordon");
}

/** Each returns its repair. */
const faults: [string, RegExp, (api?) => Promise<() => unknown>][] = [
  ["A stopped conductor", /nova-conductor was scaled to 0/, () => stop("statefulset/nova-conductor")],
  ["A suspended backup", /backup-points is suspended/, () => suspend(true).then(() => () => suspend(false))],
  ["A hanging compute agent", /nova-compute is down on /, cloudFaults.ServiceDown],
  ["A failed backup", /the backup of \S+ has failed/, failScheduledBackup],
  ["A pod without a node", /placement-api has 0 of 1 pods ready \(.*Unschedulable/, leaveWithoutNode],
  ["A stopped OVN database", /northbound database has no quorum/, () => stop("statefulset/ovn-nb")],
  ["A filling volume", /the volume \S+ is 8\d % full/, cloudFaults.VolumeFillingUp],
  [
    "A paused Deployment",
    /glance-api was changed by hand: spec\.paused/,
    async () => {
      await inCloud("rollout", "pause", "deployment/glance-api");
      return () => inCloud("rollout", "resume", "deployment/glance-api");
    },
  ],
];

before(untilHealthy);

for (const [name, finding, cause] of faults)
  test(`${name} is named by the status, until it is repaired`, async () => {
    const repair = await cause();
    await untilStatus(1, finding).finally(repair);
    await untilHealthy();
  });

test("The plan lists six changes by hand, which an update with --refresh reverts", async () => {
  const [policy] = (await read("networkpolicies", "--selector=app.kubernetes.io/name=placement")).items;
  const options = (await read("configmaps", "--selector=app.kubernetes.io/name=placement")).items.find(
    ({ data }) => data["placement.conf"],
  );
  const configMap = `configmap/${options.metadata.name}`;
  await stop("statefulset/nova-conductor");
  await stop("deployment/placement-api");
  await suspend(true);
  await inCloud("set", "env", "statefulset/cache", "BY_HAND=1");
  await inCloud("delete", "networkpolicy", policy.metadata.name);
  await patch(configMap, { metadata: { labels: { "app.kubernetes.io/part-of": "other" } } });

  const drift = async () => JSON.parse(await genestack("plan", "--stack=aio", "--json")).drift;
  const lines = (await drift()).map(
    ({ object, isDeleted, fields }) => `${object.split(" ")[0]} ${isDeleted ? "deleted" : fields[0]}`,
  );
  assert.deepEqual(lines.map((line) => line.replace(/containers\[.*/, "containers")).sort(), [
    "ConfigMap metadata.labels.app.kubernetes.io/part-of",
    "CronJob spec.suspend",
    "Deployment spec.replicas",
    "NetworkPolicy deleted",
    "StatefulSet spec.replicas",
    "StatefulSet spec.template.spec.containers",
  ]);

  skipCheckpoints();
  await run("pulumi", ["up", "--refresh", "--yes", "--skip-preview", "--stack=aio"], inProject);
  assert.deepEqual(await drift(), []);
  await untilHealthy();
});
