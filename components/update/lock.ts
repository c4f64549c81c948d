import * as pulumi from "@pulumi/pulumi";
import { requireUnlocked } from "../../lib/cloud-lock";
import { holdLock } from "../../lib/cloud-lock-holder";
import { connect } from "../../lib/kube/client";

/**
 * Holds the cloud's lock until the program exits, which Pulumi's runner delays until the update's last deletion. An inline
 * program of the Automation API shares a process that outlives the update, so it only checks the lock.
 */
export async function lockForUpdate(flags: string[]): Promise<void> {
  const warn = (message: string): void => void pulumi.log.warn(message);
  // Set by the runner, @pulumi/pulumi/cmd/run.
  if (process.env.PULUMI_NODEJS_MONITOR) {
    // Pulumi sends SIGINT several times. Without a handler that stays installed, the second one would prevent the release.
    process.on("SIGINT", () => process.exit(130));
    await holdLock("pulumi up", flags, warn);
  } else await requireUnlocked(connect(flags), warn);
}
