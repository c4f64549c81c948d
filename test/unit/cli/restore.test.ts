import assert from "node:assert/strict";
import { appendFileSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { calls, cronJob, give, giveLines, point, settings, stackFile, useStubs } from "./stubs";
import { run } from "./run";

useStubs();

test("Backup runs the schedule's Job now, and list asks it for what there is", async () => {
  give("logs", "20261222T093000Z: 2 databases, read back and complete\n");
  const { code, out } = await run("backup");
  assert.deepEqual([code, out], [0, "20261222T093000Z: 2 databases, read back and complete"]);
  assert.match(calls(), /"save","\/var\/lib\/backup","by hand"/);
  assert.match(calls(), /^kubectl delete job.batch\/backup-by-hand-1/m);
  give("logs", `${JSON.stringify(point)}\n`);
  assert.match((await run("backup", "list")).out, /^20261222T011500Z +7 MB +2 +- +on schedule$/m);
  assert.match(
    calls(),
    /"initContainers":\[\],"containers":\[\{"command":\[[^\]]*restore_points\.py","list"\]/,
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
  give("cronjob", { ...cronJob, spec: { jobTemplate: { spec: { template } } } });
  await run("backup");
  await run("restore", "--drill");
  await run("restore", "latest", "--stack", "base", "--yes");
  const jobs = calls().match(/\{"apiVersion":"batch\/v1".*\}/g)!;
  // Backup, restore test, list, row count.
  assert.equal(jobs.length, 4);
  for (const job of jobs) {
    const { nodeSelector, tolerations } = JSON.parse(job).spec.template.spec;
    assert.deepEqual({ nodeSelector, tolerations }, placement);
  }
  assert.match(jobs[3]!, /"sh","-c","true".*"bash","\/programs\/count-rows\.sh"/);
});

test("What a failed Job says is the error", async () => {
  give("status", '{"status": {"conditions": [{"type": "Failed", "status": "True"}]}}');
  give("logs", "No space left on device\n");
  await assert.rejects(run("backup"), /the Job failed.*No space left on device/s);
});

test("Restore sets what the cloud is to have, and updates the stack", async () => {
  const replaced = { ...point, name: "20261222T020000Z", why: "before the restore of 20261221T011500Z" };
  giveLines(replaced, point);
  give("rows", "keystone\t145\nnova\t12\n");
  const { code, out } = await run("restore", "latest", "--stack", "base", "--yes");
  assert.equal(code, 0);
  assert.match(
    out,
    /^20261222T011500Z .*\nAll changes after 20261222T011500Z will be lost\. A backup is taken first\. New rows since then: keystone 145, nova 12\.\n/,
  );
  assert.match(calls(), /"bash","\/programs\/count-rows\.sh","20261222T011500Z","--host=db"/);
  const { at, ...restore } = settings()["genestack:restore"];
  assert.deepEqual(restore, { point: point.name });
  assert.match(at, /^\d{8}T\d{6}Z$/);
  assert.match(calls(), /^pulumi preview [^]*^pulumi up --yes .*--stack base /m);
});

test("The databases of single services go back alone, where others do not depend on them", async () => {
  give("rows", "glance\t3\nkeystone\t145\n");
  const { out } = await run("restore", "latest", "--services", "Glance, heat", "--yes");
  assert.match(out, /changes in the databases of glance, heat after .* New rows since then: glance 3\.\n/);
  assert.deepEqual(settings()["genestack:restore"].services, ["glance", "heat"]);
  await assert.rejects(
    run("restore", "latest", "--services", "glance,nova", "--yes"),
    /nova cannot be restored separately/,
  );
  await assert.rejects(run("restore", "latest", "--services", ",", "--yes"), /names no service/);
  assert.equal(calls().match(/^pulumi up/gm)!.length, 1);
  await run("restore", "latest", "--yes");
  assert.equal(settings()["genestack:restore"].services, undefined);
});

test("Restore goes to any moment of a log, and to its end when the latest is asked for", async () => {
  const followed = { ...point, why: "to begin the log", until: "20261222T140300Z" };
  const byHand = { ...point, name: "20261222T120000Z", why: "by hand" };
  giveLines(byHand, followed);
  const chosen = async (asked: string) => {
    const { out } = await run("restore", asked, "--yes");
    return [out.split(" ")[0], settings()["genestack:restore"].point];
  };
  assert.deepEqual(await chosen("latest"), [point.name, followed.until]);
  assert.deepEqual(await chosen("20261222T130000Z"), [point.name, "20261222T130000Z"]);
  assert.deepEqual(await chosen(byHand.name), [byHand.name, byHand.name]);
  await assert.rejects(
    run("restore", "20261222T140301Z", "--yes"),
    /closest earlier moment is 20261222T140300Z[^]*to begin the log, binary log until 20261222T140300Z/,
  );
});

test("--drill with --stack tests only that stack's cloud", async () => {
  give("identity", "cluster-2 namespace-2");
  await assert.rejects(run("restore", "--drill", "--stack", "base"), /cluster-2/);
  give("identity", "cluster-1 namespace-2");
  await assert.rejects(
    run("restore", "--drill", "--stack", "base"),
    /does not have the cloud of stack "base"/,
  );
  assert.doesNotMatch(calls(), /^kubectl create/m);
  give("identity", "cluster-1 namespace-1");
  assert.equal((await run("restore", "--drill", "--stack", "base")).code, 0);
  assert.match(calls(), /^kubectl create/m);
});

test("--drill warns that it ignores --services", async () => {
  const { code, err } = await run("restore", "--drill", "--services", "glance");
  assert.equal(code, 0);
  assert.match(err, /warning: --drill tests all databases/);
});

test("A drill tries the newest restore point, and changes nothing", async () => {
  give("logs", "11 databases with 700 tables: loaded and checked\n");
  assert.equal((await run("restore", "--drill")).out, "11 databases with 700 tables: loaded and checked");
  assert.match(JSON.parse((await run("restore", "--drill", "--json")).out).output, /^11 databases/);
  assert.match(calls(), /^kubectl get cronjobs backup-drill/m);
  assert.doesNotMatch(calls(), /^pulumi/m);
});

test("Where there is no cloud yet, it begins with the data", async () => {
  give("cronjob", "");
  give("workloads", "");
  give("state", "");
  const { out } = await run("restore", "20261222T011500Z", "--yes");
  assert.match(out, /^Cluster "dfw" has no cloud yet\./);
  assert.match(calls(), /^pulumi stack init --no-select --stack base [^]*^pulumi up .*--stack base/m);
  await assert.rejects(run("backup"), /no cloud with backups\n +fix: check KUBECONFIG, or run `pulumi up`/);
});

test("A stack whose state is lost is created with the secrets provider of its file", async () => {
  for (const answer of ["cronjob", "workloads", "state"]) give(answer, "");
  appendFileSync(stackFile(), "secretsprovider: hashivault://cloud\nencryptedkey: a2V5\n");
  await run("restore", "20261222T011500Z", "--yes");
  assert.match(calls(), /^pulumi stack init --no-select --secrets-provider=hashivault:\/\/cloud /m);
});

test("Nothing is touched without a name that is right and a word of consent", async () => {
  const before = readFileSync(stackFile(), "utf8");
  await assert.rejects(run("restore"), /no backup is named\n +fix: genestack restore latest/);
  await assert.rejects(run("restore", "yesterday", "--yes"), /"yesterday" is not the name of a backup/);
  await assert.rejects(
    run("restore", "20250101T000000Z", "--yes"),
    /no backup covers 20250101T000000Z\n +fix: choose one of\n +20261222T011500Z/,
  );
  await assert.rejects(run("restore", "latest"), /stdin is not a terminal\n +fix: pass --yes/);
  assert.doesNotMatch(calls(), /^pulumi (up|stack init)/m);
  assert.equal(readFileSync(stackFile(), "utf8"), before);
});

test("Unreadable backups are listed as such and never chosen", async () => {
  const damaged = { name: "20261223T011500Z", unreadable: "encrypted with another key" };
  giveLines(damaged, point);
  assert.match(
    (await run("backup", "list")).out,
    /^20261223T011500Z( +-){3} +unreadable: encrypted with another key\n20261222/m,
  );
  await assert.rejects(
    run("restore", damaged.name, "--yes"),
    /cannot restore 20261223T011500Z .*another key/,
  );
  assert.match((await run("restore", "latest", "--yes")).err, /skipping the newer backup 20261223T011500Z/);
  assert.equal(settings()["genestack:restore"].point, point.name);
});
