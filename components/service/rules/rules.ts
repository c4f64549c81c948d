import { UserError } from "../../../lib/error";
import { auditFilter } from "./audit";
import type { CloudView } from "./cloud-view";
import { databaseConnections, ownDatabase } from "./database";
import { internalEndpoints, keystoneUrls, sameRegion, servicePasswords } from "./identity";
import { notifications, ownVhost, quorumQueues } from "./messaging";
import { metadataSecret, octaviaProviders } from "./networks";
import { brokenText, type Rule } from "./rule";
import { sameCache, serviceTokens, serviceUsers } from "./tokens";
import { sameKeyManager } from "./volumes";

/** What must hold across services. Each looks at what is deployed only. */
export const rules: Rule[] = [
  quorumQueues,
  ownVhost,
  notifications,
  sameCache,
  keystoneUrls,
  sameRegion,
  internalEndpoints,
  servicePasswords,
  serviceTokens,
  serviceUsers,
  ownDatabase,
  databaseConnections,
  metadataSecret,
  octaviaProviders,
  sameKeyManager,
  auditFilter,
];

/** Throws one error with everything that breaks a rule. */
export function checkRules(cloud: CloudView): void {
  const broken = rules.flatMap((rule) => {
    const found = [...new Set(rule.broken(cloud).map(brokenText))];
    return found.length > 0 ? [`${rule.name}:\n    - ${found.join("\n    - ")}`] : [];
  });
  if (broken.length === 0) return;
  throw new UserError(
    `the services' configurations conflict: ${broken.length === 1 ? "one rule is" : `${broken.length} rules are`} violated`,
    { why: `\n  - ${broken.join("\n  - ")}` },
  );
}
