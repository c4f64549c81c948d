import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { withSetting } from "../../../cli/update/stack-file";
import { project } from "../../../lib/paths";
import { restoreAndHangUp } from "./hangup";
import { run } from "./run";
import { calls, config, folder, give, settings, stackFile, update, useStubs, writeStack } from "./stubs";

useStubs();

const restore = (...args: string[]) => run("restore", "latest", "--yes", ...args);
const genestack = join(project, "cli", "genestack");
const otherCluster = "6f1c2a9e-0b7d-4c3e-9a55-2d8e7b1f4c60";

async function assertRefused(message: RegExp, ...args: string[]): Promise<void> {
  const before = readFileSync(stackFile(), "utf8");
  await assert.rejects(restore(...args), message);
  assert.equal(readFileSync(stackFile(), "utf8"), before);
  assert.doesNotMatch(calls(), /^pulumi up/m);
}

function giveEmptyCluster(): void {
  give("identity", `${otherCluster} namespace-2`);
  give("workloads", "");
  give("cronjob", "");
}

test("The only deployed stack is the default, whichever stack is selected", async () => {
  const aio = { name: "aio", current: false, resourceCount: 300 };
  for (const current of [false, true]) {
    give("stacks", [{ name: "base", current, resourceCount: 0 }, aio]);
    assert.match((await run("history")).err, /^Using stack "aio"/);
  }
});

test("Among several deployed stacks, the default is base, and otherwise the selected stack", async () => {
  writeStack(config, "prod");
  const prod = { name: "acme/prod", current: true, resourceCount: 500 };
  give("stacks", [{ name: "base", current: false, resourceCount: 500 }, prod]);
  assert.match((await run("history")).err, /^Using stack "base"/);
  const staging = { name: "acme/staging", current: false, resourceCount: 500 };
  give("stacks", [{ name: "base", current: false, resourceCount: 0 }, staging, prod]);
  assert.match((await restore()).err, /^Using stack "acme\/prod"/);
  assert.match(calls(), /^pulumi up .*--stack acme\/prod /m);
  assert.ok(settings("prod")["genestack:restore"] && !settings()["genestack:restore"]);
});

test("No stack is created or deployed beside a running cloud", async () => {
  for (const state of ["", { deployment: {} }]) {
    give("state", state);
    await assertRefused(/cluster "dfw" runs a cloud that stack "base" does not manage/);
  }
  assert.doesNotMatch(calls(), /stack init/);
});

test("Another cluster that has a cloud is refused", async () => {
  give("identity", `${otherCluster} namespace-2`);
  await assertRefused(/belongs to another Kubernetes cluster/);
  assert.doesNotMatch(calls(), /^kubectl create/m);
});

const bucket = {
  backup: { target: { type: "s3", endpoint: "https://s3.test", bucket: "cloud", secret: "s3" } },
};

test("With the state kept, a restore moves the cloud to an empty cluster, and can be repeated after a failure", async () => {
  giveEmptyCluster();
  await assertRefused(/its backups are in a volume of the previous cluster/);
  await assert.rejects(run("rollback", "1", "--yes"), /does not have the cloud[^]*genestack restore latest/);
  writeStack({ ...config, ...bucket });
  give("preview", { steps: [{ op: "create", urn: "urn:pulumi:base::genestack::a:b:MariaDB::database" }] });
  give("up", "echo pulumi:pulumi:Stack; exit 1");
  await assert.rejects(restore(), /fix: genestack restore latest/);
  give("workloads", "statefulset.apps/cache");
  give("up", "");
  assert.match((await restore()).out, /moves to cluster "dfw"/);
  assert.match(calls(), /^pulumi up .*--refresh --run-program/m);
  assert.match(readFileSync(join(folder, "deployed"), "utf8"), RegExp(`moveToCluster: ${otherCluster}`));
  assert.equal(settings()["genestack:moveToCluster"], undefined);
  assert.equal(settings()["genestack:restore"].point, "latest");
});

test("Pending changes stop a restore, unless they are allowed or left by a failed update", async () => {
  const edited = { ...config, cache: { memory: 64 } };
  const failed = (settings: Record<string, unknown>) => [
    { ...update(settings), result: "failed" },
    update(config),
  ];
  writeStack(edited);
  give("preview", {
    steps: [{ op: "replace", urn: "urn:pulumi:base::genestack::a$b:c:StatefulSet::cache" }],
  });
  await assertRefused(/did not cause: \n +replace StatefulSet cache\n.*--allow-changes/);
  give("history", failed(config));
  await assertRefused(/did not cause/);
  assert.equal((await restore("--allow-changes")).code, 0);
  writeStack(edited);
  give("history", failed(edited));
  assert.match((await restore()).out, /last update did not finish/);
});

test("A deployed label that the provider did not record is no pending change; a new label and drift are", async () => {
  const labelled = { metadata: { labels: { "a/b": "true" } } };
  const label = { 'metadata.labels["a/b"]': { kind: "add" } };
  const pend = (deployed: object, detailedDiff: object | null) => {
    const urn = "urn:pulumi:base::genestack::a:b:StatefulSet::cache";
    const states = { oldState: { inputs: deployed }, newState: { inputs: labelled } };
    give("preview", { steps: [{ op: "update", urn, ...states, detailedDiff }] });
  };
  pend({ metadata: {} }, label);
  await assertRefused(/did not cause/);
  pend(labelled, { ...label, "spec.replicas": { kind: "update" } });
  await assertRefused(/did not cause/);
  pend(labelled, null);
  await assertRefused(/did not cause/);
  pend(labelled, label);
  assert.equal((await restore()).code, 0);
});

test("A failed preview leaves the stack file as it was, and no new stack", async () => {
  give("preview", { diagnostics: [{ severity: "error", message: "incorrect passphrase" }] });
  await assertRefused(/the preview failed: incorrect passphrase/);
  giveEmptyCluster();
  give("state", "");
  await assertRefused(/the preview failed/);
  assert.match(calls(), /^pulumi stack init[^]*^pulumi stack rm/m);
});

test("Editing one setting keeps the spelling of the others", () => {
  const file = 'config:\n  a: { mode: 0640, on: true, release: "2025.1" } # why\n';
  assert.equal(withSetting(file, "b", "c"), `${file}  b: c\n`);
  assert.equal(withSetting("config:\n", "b", "c"), "config:\n  b: c\n");
});

test("Ctrl-C reaches Pulumi, which is awaited", { timeout: 60_000 }, async () => {
  give(
    "up",
    `trap 'sleep 1; echo saved >>calls; exit 255' INT; echo pulumi:pulumi:Stack; for i in $(seq 200); do sleep 0.1; done`,
  );
  const child = spawn(genestack, ["restore", "latest", "--yes"]);
  let stderr = "";
  child.stderr.on("data", (chunk) => (stderr += chunk));
  child.stdout.on("data", (chunk) => String(chunk).includes("pulumi:Stack") && child.kill("SIGINT"));
  assert.deepEqual(await once(child, "close"), [130, null]);
  assert.match(calls(), /^saved$/m);
  assert.match(stderr, /was interrupted[^]*fix: genestack restore 20261222T011500Z/);
});

test("No update starts if the current context has changed since the preview", () => {
  give("fault", '[ "$2" != view ] || ! grep -q "pulumi preview" calls || { echo other; exit; }');
  return assertRefused(/current context is no longer "dfw"/);
});

test("An update finishes after its terminal is lost", { timeout: 90_000 }, async () => {
  give("up", "echo pulumi:pulumi:Stack; for step in 1 2 3; do sleep 1; echo $step; done; echo saved >>calls");
  await restoreAndHangUp("pulumi:Stack");
  assert.match(calls(), /^saved$/m);
  assert.ok(settings()["genestack:restore"]);
});

/** Runs a restore on a terminal, and types each answer at its prompt. */
async function onTerminal(
  answers: [prompt: string, answer: string][],
): Promise<{ code: number; shown: string }> {
  const env = { ...process.env, PULUMI_CONFIG_PASSPHRASE: undefined };
  const child = spawn(
    "script",
    ["--quiet", "--return", "--command", `exec '${genestack}' restore latest`, "/dev/null"],
    { env },
  );
  let shown = "";
  child.stdout.on("data", (chunk) => {
    shown += chunk;
    if (answers[0] && shown.includes(answers[0][0])) child.stdin.write(answers.shift()![1]);
  });
  const [code] = await once(child, "close");
  return { code, shown };
}

test(
  "A typed passphrase reaches Pulumi unseen, and the prompt names stack and cluster",
  { timeout: 90_000 },
  async () => {
    give("up", 'echo "passphrase $PULUMI_CONFIG_PASSPHRASE" >>calls');
    const passphrase: [string, string] = ['Passphrase of stack "base": ', "open sesame\r"];
    const question = 'Restore stack "base" on cluster "dfw"?';
    assert.equal((await onTerminal([passphrase, [question, "\x03"]])).code, 130);
    assert.equal(settings()["genestack:restore"], undefined);
    const { code, shown } = await onTerminal([passphrase, [question, "yes\r"]]);
    assert.equal(code, 0, shown);
    assert.doesNotMatch(shown, /sesame/);
    assert.match(calls(), /^passphrase open sesame$/m);
  },
);
