import { unfinishedRestore } from "../backups";
import type { Check } from "../../live/check";
import { nodesReady } from "../lost-nodes";
import { recentBackup } from "./backups";
import { validCertificates } from "./certificates";
import { heartbeats } from "./heartbeats";
import { noManualChanges } from "./manual-changes";
import { volumeSpace } from "./volumes";
import { quorum, workloadsReady } from "./workloads";

/** Their findings stop an upgrade. */
export const vitalChecks: Check[] = [workloadsReady, heartbeats, quorum];

/** What `genestack status` reports. They need no stack. */
export const healthChecks: Check[] = [
  ...vitalChecks,
  nodesReady,
  recentBackup,
  unfinishedRestore,
  validCertificates,
  volumeSpace,
  noManualChanges,
];
