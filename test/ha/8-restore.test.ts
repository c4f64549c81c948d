import assert from "node:assert/strict";
import { after, test } from "node:test";
import { run } from "../../lib/run";
import { objectStore } from "../../local/node/object-store";
import { pidOf } from "../../local/node/process";
import { eventually, openstack, up } from "../support/cloud";
import { project } from "../support/preview";

/* Three servers of databases keep a log of changes together, whichever of them is asked for it. */

const settings = { "genestack:backup": { target: { type: "s3", ...objectStore } } };

after(() => up({}, "base"));

/** The last moment to which the log leads. */
async function endOfLog(): Promise<string> {
  const points = JSON.parse(await run("genestack", ["backup", "list", "--json"], { cwd: project }));
  return points.find(({ until }: { until?: string }) => until)?.until ?? "";
}

test("The cloud goes back to a moment of the log, though the store is away when that begins", async (context) => {
  await up(settings, "base");
  await eventually("the log begins", 300, endOfLog);
  await openstack("user", "create", "first");
  const moment = new Date(Date.now() + 1000).toISOString().replace(/[-:]|\.\d+/g, "");
  await new Promise((done) => setTimeout(done, 2000));
  await openstack("user", "create", "second");
  await eventually("the log has all of it", 120, async () => (await endOfLog()) > moment);

  const store = pidOf("object-store")!;
  process.kill(store, "SIGSTOP");
  setTimeout(() => process.kill(store, "SIGCONT"), 60_000);
  const start = Date.now();
  await up({ ...settings, "genestack:restore": { point: moment, at: moment } }, "base");
  context.diagnostic(`back after ${Math.round((Date.now() - start) / 1000)} s`);

  const users = await openstack<{ Name: string }[]>("user", "list");
  const names = users.map(({ Name }) => Name);
  assert.ok(names.includes("first") && !names.includes("second"), names.join());
});
