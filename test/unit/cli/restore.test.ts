import assert from "node:assert/strict";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, beforeEach, test } from "node:test";
import { run } from "./run";

/* kubectl and pulumi stand on PATH as programs that write down how they were called. */

const folder = mkdtempSync(join(tmpdir(), "genestack-restore-"));
const { PATH } = process.env;
after(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

const point = {
  name: "20261222T011500Z",
  ...{ cloud: "cloud.example.org", why: "on schedule", releases: {} },
  databases: { keystone: 2_000_000, nova: 5_000_000 },
};
const cronJob = {
  spec: {
    jobTemplate: {
      spec: {
        template: {
          spec: {
            initContainers: [
              { command: ["bash", "/programs/dump-databases.sh", "/var/lib/backup", "--host=db"] },
            ],
            containers: [
              { command: ["python", "restore_points.py", "save", "/var/lib/backup", "on schedule"] },
            ],
          },
        },
      },
    },
  },
};

/** What the commands were called with, and given. */
const calls = () => readFileSync(join(folder, "calls"), "utf8");

function stub(name: string, script: string): void {
  const file = join(folder, "bin", name);
  writeFileSync(file, `#!/bin/sh\necho "${name} $*" >>"${folder}/calls"\n${script}\n`);
  chmodSync(file, 0o755);
}

beforeEach(() => {
  mkdirSync(join(folder, "bin"), { recursive: true });
  writeFileSync(join(folder, "calls"), "");
  writeFileSync(join(folder, "rows"), "");
  writeFileSync(join(folder, "cronjob"), JSON.stringify(cronJob));
  writeFileSync(join(folder, "logs"), `${JSON.stringify(point)}\n`);
  writeFileSync(
    join(folder, "status"),
    '{"status": {"conditions": [{"type": "Complete", "status": "True"}]}}',
  );
  process.env.PATH = `${join(folder, "bin")}:${PATH}`;
  stub(
    "kubectl",
    `case "$*" in
      "get cronjob"*) cat "${folder}/cronjob" ;;
      create*)
        job=$(tee -a "${folder}/calls")
        case "$job" in *count-rows*) echo job.batch/rows ;; *) echo job.batch/backup-by-hand-1 ;; esac ;;
      *"--output=json") cat "${folder}/status" ;;
      *job.batch/rows*--all-containers*) cat "${folder}/rows" ;;
      logs*) cat "${folder}/logs" ;;
    esac`,
  );
  stub("pulumi", `[ "$1 $2" != "stack ls" ] || echo '[{"name": "aio"}]'`);
});

test("Backup runs the schedule's Job now, and list asks it for what there is", async () => {
  writeFileSync(join(folder, "logs"), "20261222T093000Z: 2 databases, read back and complete\n");
  const { code, out } = await run("backup");
  assert.deepEqual([code, out], [0, "20261222T093000Z: 2 databases, read back and complete"]);
  assert.match(calls(), /"save","\/var\/lib\/backup","by hand"/);
  assert.match(calls(), /^kubectl delete --namespace openstack job.batch\/backup-by-hand-1/m);
  writeFileSync(join(folder, "logs"), `${JSON.stringify(point)}\n`);
  assert.match((await run("backup", "list")).out, /^20261222T011500Z +7 MB in 2 databases, on schedule$/);
  assert.match(
    calls(),
    /\{"template":\{"spec":\{"containers":\[\{"command":\["python","restore_points\.py","list"\]/,
  );
  assert.deepEqual(JSON.parse((await run("backup", "list", "--json")).out), [point]);
});

test("Every Job is scheduled like the CronJob's, and other init containers are not taken for the dump", async () => {
  const placement = {
    nodeSelector: { role: "control-plane" },
    tolerations: [{ key: "dedicated", operator: "Exists" }],
  };
  const { spec: pod } = cronJob.spec.jobTemplate.spec.template;
  const initContainers = [{ command: ["sh", "-c", "true"] }, ...pod.initContainers];
  const template = { spec: { ...pod, ...placement, initContainers } };
  writeFileSync(join(folder, "cronjob"), JSON.stringify({ spec: { jobTemplate: { spec: { template } } } }));
  await run("backup");
  await run("restore", "--drill");
  await run("restore", "latest", "--stack", "aio", "--yes");
  const jobs = calls().match(/\{"apiVersion":"batch\/v1".*\}/g)!;
  // Backup, restore test, list, row count.
  assert.equal(jobs.length, 4);
  for (const job of jobs) {
    const { nodeSelector, tolerations } = JSON.parse(job).spec.template.spec;
    assert.deepEqual({ nodeSelector, tolerations }, placement);
  }
  assert.match(jobs[3]!, /"bash","\/programs\/count-rows\.sh"/);
});

test("What a failed Job says is the error", async () => {
  writeFileSync(join(folder, "status"), '{"status": {"conditions": [{"type": "Failed", "status": "True"}]}}');
  writeFileSync(join(folder, "logs"), "No space left on device\n");
  await assert.rejects(run("backup"), /the Job has failed.*No space left on device/s);
});

test("Restore sets what the cloud is to have, and updates the stack", async () => {
  const replaced = { ...point, name: "20261222T020000Z", why: "before the restore of 20261221T011500Z" };
  writeFileSync(join(folder, "logs"), [replaced, point].map((one) => `${JSON.stringify(one)}\n`).join(""));
  writeFileSync(join(folder, "rows"), "keystone\t145\nnova\t12\n");
  const { code, out } = await run("restore", "latest", "--stack", "aio", "--yes");
  assert.equal(code, 0);
  assert.match(
    out,
    /^20261222T011500Z .*\nWhat was written after 20261222T011500Z goes, after it has been saved\. New rows since then: keystone 145, nova 12\.\n/,
  );
  assert.match(calls(), /"bash","\/programs\/count-rows\.sh","20261222T011500Z","--host=db"/);
  const [, first, second, third] = calls()
    .split("\n")
    .filter((line) => line.startsWith("pulumi"));
  // What an earlier one was limited to.
  assert.equal(first, "pulumi config rm --stack aio --path genestack:restore.services");
  const chosen = "--plaintext genestack:restore.point=20261222T011500Z";
  assert.match(
    second!,
    RegExp(
      `^pulumi config set-all --stack aio --path ${chosen} --plaintext genestack:restore.at=\\d{8}T\\d{6}Z$`,
    ),
  );
  assert.match(third!, /^pulumi up --stack aio --yes /);
});

test("The databases of single services go back alone, where others do not depend on them", async () => {
  writeFileSync(join(folder, "rows"), "glance\t3\nkeystone\t145\n");
  const { out } = await run("restore", "latest", "--services", "Glance, heat", "--yes");
  assert.match(
    out,
    /written in the databases of glance, heat after .* New rows since then: glance 3\.\n.*Only glance, heat restart/,
  );
  assert.match(calls(), /services\[0\]=glance --plaintext genestack:restore\.services\[1\]=heat$/m);
  for (const [names, wrong] of [
    ["glance,nova", "nova"],
    [",", "no service"],
  ])
    await assert.rejects(
      run("restore", "latest", "--services", names!, "--yes"),
      RegExp(`${wrong} cannot go back alone`),
    );
  assert.equal(calls().match(/^pulumi up/gm)!.length, 1);
});

test("Restore goes to any moment of a log, and to its end when the latest is asked for", async () => {
  const followed = { ...point, why: "to begin the log", until: "20261222T140300Z" };
  const byHand = { ...point, name: "20261222T120000Z", why: "by hand" };
  writeFileSync(join(folder, "logs"), [byHand, followed].map((one) => `${JSON.stringify(one)}\n`).join(""));
  const chosen = async (asked: string) => {
    const { out } = await run("restore", asked, "--yes");
    return [
      out.split(" ")[0],
      /restore\.point=(\S+) [^]*?$/.exec(calls().split("pulumi stack ls").at(-1)!)![1],
    ];
  };
  assert.deepEqual(await chosen("latest"), [point.name, followed.until]);
  assert.deepEqual(await chosen("20261222T130000Z"), [point.name, "20261222T130000Z"]);
  assert.deepEqual(await chosen(byHand.name), [byHand.name, byHand.name]);
  await assert.rejects(
    run("restore", "20261222T140301Z", "--yes"),
    /to begin the log, which ends at 20261222T140300Z/,
  );
});

test("A drill tries the newest restore point, and changes nothing", async () => {
  writeFileSync(join(folder, "logs"), "11 databases with 700 tables: loaded and checked\n");
  assert.equal((await run("restore", "--drill")).out, "11 databases with 700 tables: loaded and checked");
  assert.match(calls(), /^kubectl get cronjob --namespace openstack backup-drill/m);
  assert.doesNotMatch(calls(), /^pulumi/m);
});

test("Where there is no cloud yet, it begins with the data", async () => {
  writeFileSync(join(folder, "cronjob"), "");
  const { out } = await run("restore", "20261222T011500Z", "--yes");
  assert.match(out, /^There is no cloud in this cluster yet\./);
  assert.match(calls(), /^pulumi stack init base --no-select\n[^]*^pulumi up --stack base/m);
  await assert.rejects(run("backup"), /no cloud that makes restore points\n +remedy: run `pulumi up`/);
});

test("Nothing is touched without a name that is right and a word of consent", async () => {
  await assert.rejects(run("restore"), /no restore point\n +remedy: genestack restore latest/);
  await assert.rejects(run("restore", "yesterday", "--yes"), /"yesterday" is no restore point/);
  await assert.rejects(
    run("restore", "20250101T000000Z", "--yes"),
    /there is no restore point 20250101T000000Z\n +remedy: choose one of\n +20261222T011500Z/,
  );
  await assert.rejects(run("restore", "latest"), /there is nobody to ask\n +remedy: --yes/);
  assert.doesNotMatch(calls(), /^pulumi/m);
});
