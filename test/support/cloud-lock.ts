import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readLock } from "../../lib/cloud-lock";
import { kubectl } from "../../lib/kube/client";
import { project } from "../../lib/paths";

export const locked = /the cloud is locked.*`genestack test` \(PID \d+ on /;
export const holder = async () => (await readLock(kubectl)).spec.holderIdentity;

/** Starts a process that holds the lock until its stdin ends. `hasLock` is false if it was refused. */
export function contend(context) {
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

export async function hold(context) {
  const contender = contend(context);
  assert.ok(await contender.hasLock);
  return contender;
}
