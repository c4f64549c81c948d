// @spoils
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { test } from "node:test";
import fc from "fast-check";
import { lockObject } from "../../lib/cloud-lock";
import { run } from "../../lib/run";
import { createImage, eventually, kubectl, kubectlJson, make, openstack } from "../support/cloud";
import { project } from "../support/preview";
import { pidsOf } from "../support/processes";

const pulumiUp = /^pulumi up /;

function kill(pattern: RegExp): void {
  const pids = pidsOf(pattern);
  assert.ok(pids.length > 0, `nothing runs that matches ${pattern}`);
  pids.forEach((pid) => process.kill(pid, "SIGKILL"));
}

async function upEndsWell(): Promise<void> {
  const result = await make("up");
  assert.equal(result.code, 0, result.stdout + result.stderr);
}

for (const [what, pattern] of [
  ["the API server", /^\S*kube-apiserver /],
  ["MariaDB", /^\S*mariadbd /],
  ["containerd", /^containerd |^\S*\/containerd /],
] as const)
  test(`kill -9 of ${what}: \`make up\` ends well, and no image or user is lost`, async () => {
    const name = `kept-${what.replaceAll(/\W+/g, "-")}`;
    const image = await createImage(name, __filename);
    const user = await openstack("user", "create", name);
    kill(pattern);
    await upEndsWell();
    const shown = await eventually("the image after the kill", 180, () =>
      openstack("image", "show", image.id),
    );
    assert.equal(shown.status, "active");
    assert.equal((await openstack("user", "show", user.id)).name, name);
    await run("openstack", ["image", "delete", image.id]);
    await run("openstack", ["user", "delete", user.id]);
  });

test("`pulumi destroy` removes the workloads and keeps the databases; `make up` finds them again", async () => {
  const user = await openstack("user", "create", "survivor");
  await run("pulumi", ["destroy", "--stack", "aio", "--yes", "--skip-preview", "--non-interactive"], {
    cwd: project,
    timeout: 900,
  });
  const { items } = await kubectlJson<{ items: unknown[] }>("get", "deployments", "-A");
  assert.deepEqual(items, []);
  await upEndsWell();
  assert.equal((await openstack("user", "show", user.id)).name, "survivor");
});

/** Seconds that Pulumi is given each time; another seed chooses others. */
const moments = fc.sample(fc.integer({ min: 2, max: 45 }), {
  seed: Number(process.env.KILLS_SEED ?? 1),
  numRuns: 10,
});

test("kill -9 of Pulumi at ten moments of the first `up`: it goes on each time, and ends well", async () => {
  assert.equal((await make("destroy")).code, 0);
  for (const seconds of moments) {
    const up = spawn("make", ["up"], { cwd: project, stdio: ["ignore", "ignore", "pipe"], detached: true });
    let errors = "";
    up.stderr.on("data", (text) => (errors += text));
    const closed = new Promise((done) => up.on("close", done));
    const begun = async () => pidsOf(pulumiUp).length > 0 || up.exitCode !== null;
    await eventually("Pulumi at work", 1800, begun);
    assert.equal(up.exitCode, null, errors);
    // Otherwise each kill would hit the wait for the previous update's lock. The final update does wait for it.
    await kubectl("delete", ...lockObject, "--ignore-not-found");
    await new Promise((done) => setTimeout(done, seconds * 1000));
    kill(pulumiUp);
    process.kill(-up.pid!, "SIGKILL");
    await closed;
  }
  await upEndsWell();
  assert.ok((await openstack("token", "issue")).id);
});
