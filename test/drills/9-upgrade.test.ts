// @needs default-releases
// @spoils
// @timeout 10800
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { before, test } from "node:test";
import { buildImages } from "../../images";
import { attempt, run } from "../../lib/run";
import { pushImages } from "../../local/node/registry";
import { defaultServices } from "../../settings/schema";
import { startLoop } from "../support/client-loop";
import { eventually, openstack } from "../support/cloud";
import { boot, genestack, inProject, skipCheckpoints, storeSecret } from "../support/operator";

const command = ["upgrade", "2026.1", "--apply", "--yes", "--stack=aio"];

before(async () => {
  // Also for the update that is killed: the state then knows nothing of what it has done.
  skipCheckpoints();
  const images = ["openstack:2025.1", "skyline:2025.1", "openstack:2026.1", "skyline:2026.1"];
  await pushImages(await buildImages(images.map((name) => `genestack.local/${name}`)));
});

/** Runs the command, and sends SIGKILL to it and to Pulumi once it has printed lines that match `killAfter` in order. */
async function upgrade(killAfter: RegExp[] = []): Promise<number | null> {
  const child = spawn("genestack", command, { cwd: inProject.cwd, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "exit");
  let matched = 0;
  for await (const line of createInterface(child.stdout)) {
    if (/^Step |error/.test(line)) console.log(new Date().toISOString(), line);
    if (!killAfter[matched]?.test(line) || ++matched < killAfter.length) continue;
    const pulumi = Number(await run("pgrep", ["--parent", `${child.pid}`, "--exact", "pulumi"]));
    child.kill("SIGKILL");
    // Pulumi leads a session with its plugins.
    await run("pkill", ["-KILL", "--session", `${pulumi}`]);
    break;
  }
  return (await ended)[0];
}

async function bootAndPing(): Promise<string> {
  const options = ["--image=tiny", "--flavor=m1.tiny", "--network=external", "--security-group=pings"];
  const [address] = (await openstack("server", "create", ...options, "--wait", "pinged")).addresses.external;
  await eventually("a ping", 290, async () => (await attempt("ping", ["-c1", "-W2", address])).code === 0);
  return address;
}

test("One command upgrades the default services from 2024.1 to 2026.1, and continues after a kill", async (context) => {
  const readSecret = await storeSecret("kept");
  const ping = spawn("ping", ["-q", await bootAndPing()]);
  const pingSummary = text(ping.stdout);
  context.after(() => void ping.kill());
  const loop = await startLoop(2000);
  context.after(() => loop.stop());
  const start = Date.now();

  assert.equal(await upgrade([/^Step .*keystone to 2026\.1/, /keystone-db-sync.* creating/]), null);
  await run("pulumi", ["cancel", "--yes", "--stack=aio"], inProject);
  assert.equal(await upgrade(), 0);

  await loop.stop();
  ping.kill("SIGINT");
  const [, sent, received] = /(\d+) packets transmitted, (\d+) received/.exec(await pingSummary)!.map(Number);
  context.diagnostic(
    `${Math.round((Date.now() - start) / 60_000)} min, ${received} of ${sent} pings answered`,
  );
  context.diagnostic(
    [`${loop.answered} calls succeeded, ${loop.failed.length} failed`, ...loop.failed].join("\n"),
  );
  // The last one may be in flight.
  assert.ok(sent! - received! <= 1);
  assert.ok(loop.failed.length < loop.answered / 100);

  const components: { release?: string }[] = JSON.parse(await genestack("versions", "--stack=aio", "--json"));
  assert.deepEqual(
    components.flatMap(({ release }) => release ?? []),
    defaultServices.map(() => "2026.1"),
  );
  assert.equal(await readSecret(), "kept");
  assert.equal((await boot("upgraded")).status, "ACTIVE");
  assert.equal((await genestack(...command)).trim(), "All services have 2026.1 or a newer release.");
});
