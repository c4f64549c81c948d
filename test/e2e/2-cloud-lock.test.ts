import assert from "node:assert/strict";
import { test } from "node:test";
import { attempt } from "../../lib/run";
import { eventually, kubectlJson, pulumi } from "../support/cloud";
import { contend, hold, holder, locked } from "../support/cloud-lock";
import { genestack, skipCheckpoints } from "../support/operator";

skipCheckpoints();

const update = () => pulumi(["up", "--yes", "--skip-preview"]);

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
