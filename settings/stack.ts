import * as pulumi from "@pulumi/pulumi";
import { overlaid, overlayOf } from "./overlay";
import { readSettings } from "./read";
import type { Settings } from "./schema";

/** Checks the `genestack:` settings of the stack that is running. */
export function stackSettings(): Settings {
  const overlay = overlayOf(pulumi.getStack());
  if (overlay) void pulumi.log.info(`applying the overlay ${overlay} to the stack's settings`);
  // The SDK's types leave it out.
  const { isConfigSecret } = pulumi.runtime as unknown as { isConfigSecret: (key: string) => boolean };
  return readSettings(overlaid(pulumi.runtime.allConfig(), overlay), isConfigSecret);
}
