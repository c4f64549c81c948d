import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { lockObject, readLock } from "../../lib/cloud-lock";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { eventually, kubectl, kubectlJson, pulumi } from "../support/cloud";
import { genestack, skipCheckpoints } from "../support/operator";

skipCheckpoints();

const locked = /the cloud is locked.*`genestack test` \(PID \d+ on /;
const holder = async () => (await readLock(kubectl)).spec.holderIdentity;
const update = () => pulumi(["up", "--yes", "--skip-preview"]);

/** Starts a process that holds the lock until its stdin ends. `hasLock` is false if it was refused. */
function contend(context) {
  const script = `
    const work = () => new Promise((done) => (console.log("locked"), process.stdin.resume().on("end", done)));
    require("./cli/cloud-lock").withCloudLock("test", work);`;
  const child = spawn("node", ["--import=tsx", "--eval", script], { cwd: project });
  context.after(() => child.kill("SIGKILL"));
  let stderr = "";
  child.stderr.on("data", (chunk) => (stderr += chunk));
  const exited = once(child, "close").then(([code, signal]) => ({ code, signal, stderr }));
  const hasLock = Promise.race([once(child.stdout, "data").then(() => true), exited.then(() => false)]);
  return { child, exited, hasLock };
}

async function hold(context) {
  const contender = contend(context);
  assert.ok(await contender.hasLock);
  return contender;
}

for (const lease of ["a new", "an existing"])
  test(`Of six commands that start together on ${lease} Lease, one gets the lock`, async (context) => {
    if (lease === "a new") await kubectl("delete", ...lockObject, "--ignore-not-found");
    const contenders = Array.from({ length: 6 }, () => contend(context));
    const results = await Promise.all(contenders.map(({ hasLock }) => hasLock));
    assert.equal(results.filter(Boolean).length, 1);
    const [winner] = contenders.splice(results.indexOf(true), 1);
    for (const { exited } of contenders) assert.match((await exited).stderr, locked);
    winner.child.stdin.end();
    assert.equal((await winner.exited).code, 0);
    assert.equal(await holder(), undefined);
  });

test("The lock refuses updates and commands that change the cloud, and Ctrl-C releases it", async (context) => {
  const { child, exited } = await hold(context);
  const node = (await kubectlJson("get", "nodes")).items[0].metadata.name;
  for (const command of ["restore latest --stack=aio", `node drain ${node}`, `node remove ${node}`])
    await assert.rejects(genestack(...command.split(" "), "--yes"), locked);
  const { code, stdout } = await update();
  assert.notEqual(code, 0);
  assert.match(stdout, locked);

  assert.equal((await pulumi(["preview"])).code, 0);
  assert.match((await attempt("genestack", ["node", "drain", node, "--dry-run"])).stdout, /^Plan for/m);

  child.kill("SIGINT");
  assert.equal((await exited).signal, "SIGINT");
  assert.equal(await holder(), undefined);
});

test("A command is refused during an update", async (context) => {
  const updated = update();
  await eventually("the update holds the lock", 180, holder);
  const { hasLock, exited } = contend(context);
  assert.equal(await hasLock, false);
  assert.match((await exited).stderr, /the cloud is locked.*`pulumi up`/);
  assert.equal((await updated).code, 0);
  assert.equal(await holder(), undefined);
});

test("An update frees the lock of a killed command", async (context) => {
  (await hold(context)).child.kill("SIGKILL");
  const { code, stdout } = await update();
  assert.equal(code, 0, stdout);
  assert.match(stdout, /whether `genestack test`.* is still running/);
  assert.equal(await holder(), undefined);
});

test("A command's own update runs under its lock", async () => {
  const [last] = JSON.parse(await genestack("history", "--stack=aio", "--json", "--last=1"));
  const output = await genestack("rollback", `${last.number}`, "--stack=aio", "--yes");
  assert.match(output, /\d+ unchanged/);
  assert.equal(await holder(), undefined);
});

test("A suspended command loses the lock, and stops without releasing its successor's", async (context) => {
  const first = await hold(context);
  first.child.kill("SIGSTOP");
  const second = await hold(context);
  first.child.kill("SIGCONT");
  const { signal, stderr } = await first.exited;
  assert.equal(signal, "SIGTERM");
  assert.match(stderr, /lost the cloud's lock/);
  assert.match(await holder(), new RegExp(`PID ${second.child.pid} `));
  second.child.stdin.end();
  await second.exited;
});
