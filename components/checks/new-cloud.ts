import { shippedRelease } from "../../releases/versions";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import { defineCheck, type Finding } from "../live/check";

/**
 * The settings that a new production cloud must state. Their defaults are unsafe, and remain only because another default
 * would upgrade or interrupt a running cloud. A restore or a move continues such a cloud.
 */
export function checkNewCloud(settings: Settings): Finding[] {
  const { footprint, restore, moveToCluster, services, release, backup, internalTls, monitoring } = settings;
  if (footprint !== "base" || restore.point !== undefined || moveToCluster !== "") return [];
  const choices = [
    {
      isMade: release !== "" || services.every((service) => settings[service].release !== undefined),
      what: "genestack:release, because the default releases no longer get security fixes",
      remedy: `pulumi config set genestack:release ${shippedRelease}`,
    },
    {
      isMade: backup.target !== undefined || services.length === 0,
      what: "genestack:backup.target, because backups on a volume are lost with the cluster",
      remedy:
        "set an S3 bucket (docs/operate/backups.md), or accept that risk with " +
        "`pulumi config set --path genestack:backup.target.type volume`",
    },
    {
      isMade: internalTls !== undefined,
      what: "genestack:internalTls, because passwords and tokens otherwise cross the network unencrypted",
      remedy: "pulumi config set genestack:internalTls true, or false if the network plugin encrypts",
    },
    {
      isMade: monitoring.enabled !== undefined,
      what: "genestack:monitoring.enabled, because nothing else reports a failing backup",
      remedy:
        "pulumi config set --path genestack:monitoring.enabled true, or false if you monitor it yourself",
    },
  ];
  return choices
    .filter(({ isMade }) => !isMade)
    .map(({ what, remedy }) => ({
      what: `a new production cloud must set ${what}`,
      remedy,
      blocks: "a first update",
    }));
}

export const newCloud = defineCheck({
  id: "new-cloud",
  ensures: "A new production cloud states its release, backup target, TLS and monitoring",
  needs: [],
  uses: ["claims", "recorded"],
  run: ({ claims, recorded = [] }, { settings }: Spec) => {
    if (claims) return claims.length === 0 ? checkNewCloud(settings) : [];
    // Without a cluster, an empty state does not prove that the cloud is new: `genestack plan` renders from one.
    const findings = recorded.length === 0 ? checkNewCloud(settings) : [];
    return findings.map((finding): Finding => ({ ...finding, blocks: "nothing" }));
  },
});
