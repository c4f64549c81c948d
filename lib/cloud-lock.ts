import { setTimeout as sleep } from "node:timers/promises";
import { UserError } from "./error";
import { type Kubectl, namespace, readJson } from "./kube/client";
import { hasReason } from "./kube/error";
import type { Lease } from "./kube/objects";

/* The Lease that a command or update holds while it changes the cloud. cloud-lock-holder.ts acquires and renews it. */

export const lockMetadata = { name: "genestack-lock", namespace };

/** kubectl's arguments for the Lease. */
export const lockObject = ["lease", lockMetadata.name];

/** By this variable, the `pulumi up` of a command recognizes that command's lock. */
export const holderVariable = "GENESTACK_LOCK_HOLDER";

/** Undefined until a command has first taken the lock. Its spec is empty while the lock is free. */
export const readLock = (kubectl: Kubectl): Promise<Lease | undefined> =>
  readJson(kubectl, ["get", ...lockObject, "--ignore-not-found", "--output=json"]);

/**
 * Fails if another command holds the lock, and frees the lock of one that was killed. It tells them apart by waiting for a
 * renewal, as client-go does: the holder's clock may differ from ours, and nobody can renew while the API server is down.
 */
export async function requireUnlocked(
  kubectl: Kubectl,
  warn: (message: string) => void,
): Promise<Lease | undefined> {
  const first = await readLock(kubectl);
  if (!isForeign(first)) return first;
  const { holderIdentity, leaseDurationSeconds = 0 } = first.spec;
  warn(`checking for up to ${leaseDurationSeconds} s whether ${holderIdentity} is still running`);
  const expiry = performance.now() + leaseDurationSeconds * 1000;
  for (;;) {
    await sleep(1000);
    if (performance.now() > expiry) await free(kubectl, first);
    const lease = await readLock(kubectl);
    if (!isForeign(lease)) return lease;
    if (lease.metadata.resourceVersion !== first.metadata.resourceVersion) throw locked(lease);
  }
}

const isForeign = (lease?: Lease): lease is Lease =>
  Boolean(lease?.spec.holderIdentity) && lease!.spec.holderIdentity !== process.env[holderVariable];

/** Does nothing if the Lease has changed meanwhile. */
async function free(kubectl: Kubectl, { metadata: { resourceVersion } }: Lease): Promise<void> {
  const patch = JSON.stringify({ metadata: { resourceVersion }, spec: null });
  await kubectl(["patch", ...lockObject, "--type=merge", `--patch=${patch}`]).catch((error: unknown) => {
    if (!hasReason(error, "Conflict")) throw error;
  });
}

const locked = ({ spec }: Lease): UserError =>
  new UserError("the cloud is locked, so nothing was changed", {
    why: `${spec.holderIdentity} has been running since ${spec.acquireTime?.replace(/\.\d+/, "")}`,
    remedy: "wait until that command has finished, or stop it with Ctrl-C",
  });
