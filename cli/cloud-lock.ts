import { spawnSync } from "node:child_process";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { onExit } from "signal-exit";
import {
  holderVariable,
  isLostRace,
  lockName,
  lockObject,
  readLock,
  requireUnlocked,
} from "../lib/cloud-lock";
import { messageOf } from "../lib/error";
import { runKubectl, withContext } from "../lib/kube-context";
import type { Kubectl } from "../lib/kubectl";
import { namespace } from "./kubectl";

/** The lease outlasts two renewals that time out. */
const seconds = { lease: 60, renewal: 5, request: 15 };

/**
 * Runs `work` while no other command or update can start to change the cloud.
 *
 * @param command names the holder in the errors of other commands: "node drain compute-7"
 */
export async function withCloudLock<T>(command: string, work: () => Promise<T>): Promise<T> {
  const holder = `\`genestack ${command}\` (PID ${process.pid} on ${hostname()})`;
  if (!(await acquire(holder))) return work();
  const context = await withContext([]);
  const renewal = new AbortController();
  // Synchronous, so that the work cannot continue after a fatal signal. If it fails, the lease expires.
  const release = (): void => {
    renewal.abort();
    const args = [...context, ...patchIfHeldBy(holder, "/spec", {})];
    spawnSync("kubectl", args, { stdio: "ignore", timeout: seconds.request * 1000 });
  };
  const removeExitHook = onExit(release);
  process.env[holderVariable] = holder;
  void keepRenewed(holder, renewal.signal);
  try {
    return await work();
  } finally {
    delete process.env[holderVariable];
    removeExitHook();
    release();
  }
}

/** False on a cluster without the cloud's namespace, which has nothing to protect. */
async function acquire(holder: string): Promise<boolean> {
  for (;;) {
    const found = await requireUnlocked(
      (...args) => runKubectl(args, { timeout: 60 }),
      (message) => console.error(`warning: ${message}`),
    );
    const lease = {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: { name: lockName, namespace, resourceVersion: found?.metadata.resourceVersion },
      spec: { holderIdentity: holder, acquireTime: now(), leaseDurationSeconds: seconds.lease },
    };
    try {
      await runKubectl([found ? "replace" : "create", "--filename=-"], {
        input: JSON.stringify(lease),
        timeout: 60,
      });
      return true;
    } catch (error) {
      if (messageOf(error).includes(`namespaces "${namespace}" not found`)) return false;
      if (!isLostRace(error)) throw error;
    }
  }
}

/** Outlasts an outage of the API server. Stops this command if the lock was taken from it, as after a suspend. */
async function keepRenewed(holder: string, signal: AbortSignal): Promise<void> {
  const kubectl: Kubectl = (...args) => runKubectl(args, { timeout: seconds.request, signal });
  const isStillHeld = (): Promise<boolean> =>
    readLock(kubectl).then(
      (lease) => lease?.spec.holderIdentity === holder,
      () => true,
    );
  while (!signal.aborted) {
    try {
      await sleep(seconds.renewal * 1000, undefined, { signal });
      await kubectl(...patchIfHeldBy(holder, "/spec/renewTime", now()));
    } catch {
      if (signal.aborted || (await isStillHeld())) continue;
      console.error("error: this command has lost the cloud's lock, and stops. Run it again to continue.");
      process.kill(process.pid, "SIGTERM");
      return;
    }
  }
}

function patchIfHeldBy(holder: string, path: string, value: unknown): string[] {
  const operations = [
    { op: "test", path: "/spec/holderIdentity", value: holder },
    { op: "add", path, value },
  ];
  return ["patch", ...lockObject, "--type=json", `--patch=${JSON.stringify(operations)}`];
}

/** A Lease's times need six decimals. */
const now = (): string => new Date().toISOString().replace("Z", "000Z");
