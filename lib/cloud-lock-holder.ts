import { spawnSync } from "node:child_process";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { onExit } from "signal-exit";
import { lockMetadata, lockObject, readLock, requireUnlocked } from "./cloud-lock";
import { messageOf } from "./error";
import { connect, type Kubectl, namespace } from "./kube/client";
import { pinnedContext, withContext } from "./kube/context";
import { hasReason } from "./kube/error";

/** The lease outlasts two renewals that time out. */
const seconds = { lease: 60, renewal: 5, request: 15 };

interface HeldLock {
  holder: string;
  release: () => void;
}

/**
 * Holds the cloud's lock until it is released or this process ends.
 *
 * @param command names the holder in the errors of other commands: "genestack node drain compute-7"
 * @param flags select kubectl's cluster
 * @returns undefined if no lock is needed
 */
export async function holdLock(
  command: string,
  flags: string[],
  warn: (message: string) => void,
): Promise<HeldLock | undefined> {
  const holder = `\`${command}\` (PID ${process.pid} on ${hostname()})`;
  const [kubectl, cluster] = [connect(flags), withContext(flags, await pinnedContext(flags))];
  if (!(await acquire(holder, kubectl, warn))) return undefined;
  const renewal = new AbortController();
  const release = (): void => {
    renewal.abort();
    unlock(holder, cluster);
  };
  const removeExitHook = onExit(release);
  void keepRenewed(holder, kubectl, renewal.signal);
  return {
    holder,
    release: () => {
      removeExitHook();
      release();
    },
  };
}

/** False if the command that started this one holds the lock, or if the cloud's namespace does not exist yet. */
async function acquire(holder: string, kubectl: Kubectl, warn: (message: string) => void): Promise<boolean> {
  for (;;) {
    const found = await requireUnlocked(kubectl, warn);
    if (found?.spec.holderIdentity) return false;
    const lease = {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: { ...lockMetadata, resourceVersion: found?.metadata.resourceVersion },
      spec: { holderIdentity: holder, acquireTime: now(), leaseDurationSeconds: seconds.lease },
    };
    try {
      await kubectl([found ? "replace" : "create", "--filename=-"], { input: JSON.stringify(lease) });
      return true;
    } catch (error) {
      if (messageOf(error).includes(`namespaces "${lockMetadata.namespace}" not found`)) return false;
      if (!hasReason(error, "Conflict")) throw error;
    }
  }
}

/** Outlasts an outage of the API server. Stops this command if the lock was taken from it, as after a suspend. */
async function keepRenewed(holder: string, patient: Kubectl, signal: AbortSignal): Promise<void> {
  const kubectl: Kubectl = (args) => patient(args, { timeout: seconds.request, signal });
  const wasTaken = (): Promise<boolean> =>
    readLock(kubectl).then(
      // `pulumi destroy --run-program` can delete its own Lease with the namespace.
      (lease) => lease !== undefined && lease.spec.holderIdentity !== holder,
      () => false,
    );
  while (!signal.aborted) {
    try {
      // A Pulumi program finishes when its event loop is empty.
      await sleep(seconds.renewal * 1000, undefined, { signal, ref: false });
      await kubectl(patchIfHeldBy(holder, "/spec/renewTime", now()));
    } catch {
      if (signal.aborted || !(await wasTaken())) continue;
      console.error("error: this command has lost the cloud's lock, and stops. Run it again to continue.");
      process.kill(process.pid, "SIGTERM");
      return;
    }
  }
}

/** Synchronous, so that the work cannot continue after a fatal signal. If it fails, the lease expires. */
function unlock(holder: string, cluster: string[]): void {
  const args = [...cluster, `--namespace=${namespace}`, ...patchIfHeldBy(holder, "/spec", {})];
  const options = { stdio: "ignore", timeout: seconds.request * 1000 } as const;
  // After Ctrl-C, Pulumi interrupts the program, and then its whole process group (ExecPlugin in its plugin.go).
  if (spawnSync("kubectl", args, options).signal === "SIGINT") spawnSync("kubectl", args, options);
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
