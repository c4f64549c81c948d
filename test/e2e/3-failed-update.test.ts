// @needs default-releases
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { findCronJob, podOf, runJob } from "../../cli/jobs";
import { buildImages } from "../../images";
import { pushImages } from "../../local/node/registry";
import { eventually, kubectl, kubectlJson, namespace, pulumi, up } from "../support/cloud";
import { genestack, skipCheckpoints, takeBackup } from "../support/operator";

skipCheckpoints();
after(() => up());

const update = ["up", "--yes", "--skip-preview"];

/** A patch by which a Job runs a shell script instead, once. */
const runInstead = (service, job, script, annotations = {}) => ({
  target: { kind: "Job", name: `${service}-${job}` },
  patch: {
    metadata: { annotations },
    spec: {
      backoffLimit: 0,
      template: { spec: { containers: [{ name: job, command: ["sh", "-c", script] }] } },
    },
  },
});

async function placementMigrations() {
  const selector = "app.kubernetes.io/name=placement,app.kubernetes.io/component=db-sync";
  return (await kubectlJson("get", "jobs", "-n", namespace, "-l", selector)).items;
}

test("An update that is repeated after a timeout lets the running migration finish", async () => {
  const timeout = { "pulumi.com/timeoutSeconds": "10" };
  const slow = runInstead("placement", "db-sync", "until [ -e /tmp/end ]; do sleep 1; done", timeout);
  const overlay = { "genestack:placement": { patches: [slow] } };
  assert.notEqual((await pulumi(update, overlay)).code, 0);
  const { metadata } = await eventually("the migration", 120, async () =>
    (await placementMigrations()).find(({ status }) => status.ready),
  );
  const job = ["-n", namespace, `job/${metadata.name}`];

  let ended;
  const repeated = await pulumi(update, overlay, "aio", (line) => {
    if (line.includes(`changing the databases: ${metadata.name}`))
      ended ??= kubectl("exec", ...job, "-c", "db-sync", "--", "touch", "/tmp/end");
  });
  await ended;
  assert.equal(repeated.code, 0, repeated.stdout + repeated.stderr);
  assert.deepEqual(
    (await placementMigrations()).map(({ metadata, status }) => [metadata.uid, status.succeeded]),
    [[metadata.uid, 1]],
  );
});

test("An update waits for a running restore", async () => {
  // The other containers do nothing once this file exists.
  const finished = "/var/lib/backup/finished";
  const template = await findCronJob("backup-direct-restore");
  const pod = podOf(template);
  pod.initContainers[1].command = [
    "timeout",
    "600",
    "sh",
    "-c",
    `until [ -e ${finished} ]; do sleep 1; done`,
  ];
  const restore = runJob(template, pod);
  const { metadata } = await eventually("the restore", 120, async () => {
    const selector = "app.kubernetes.io/component=direct-restore";
    const { items } = await kubectlJson("get", "pods", "-n", namespace, "-l", selector);
    return items.find(({ status }) => status.initContainerStatuses?.[1].state.running);
  });

  let ended;
  const { code, stdout } = await pulumi(update, {}, "aio", (line) => {
    if (line.includes(`changing the databases: ${metadata.labels["job-name"]}`))
      ended ??= kubectl("exec", "-n", namespace, metadata.name, "-c", "1-cache", "--", "touch", finished);
  });
  assert.ok(ended, stdout);
  await Promise.all([ended, restore]);
  assert.equal(code, 0, stdout);
});

test("After a failed upgrade is reverted, backups name the release that still runs", async () => {
  await pushImages(await buildImages(["genestack.local/openstack:2025.1"]));
  const neutron = { release: "2025.1", patches: [runInstead("neutron", "upgrade-check", "exit 2")] };
  const failed = await pulumi(update, { "genestack:neutron": neutron });
  assert.notEqual(failed.code, 0);
  assert.match(failed.stdout, /neutron-upgrade-check.*(BackoffLimitExceeded|failed)/);

  await up();
  const name = await takeBackup();
  const backups = JSON.parse(await genestack("backup", "list", "--json"));
  assert.equal(backups.find((backup) => backup.name === name).releases.neutron, "2024.1");
  // The Jobs ran again only once.
  assert.deepEqual(Object.keys(await up()), ["unchanged"]);
});
