import * as pulumi from "@pulumi/pulumi";
import { messageOf } from "../../lib/error";
import type { Kubectl } from "../../lib/kube/client";
import { componentOf, type KubeObject, serviceOf } from "../../lib/kube/objects";
import { releaseOf } from "../../releases/selection";
import type { ServiceName, Settings } from "../../settings/schema";
import type { KubernetesResource } from "../chart/register";
import { delayDependents, valueOf } from "../chart/rollout";
import { compactTime, type Migration, recordMigration } from "../live/migrations";

interface Records {
  kubectl: Kubectl;
  /** Those before the update. */
  recordedMigrations: Migration[];
}

/** Records each service's finished migration, also one that an earlier update ran. */
export function recordMigrations(
  settings: Settings,
  records: Promise<Records | undefined>,
): pulumi.ResourceTransformation {
  return ({ resource, type, props }) => {
    if (type !== "kubernetes:batch/v1:Job" || pulumi.runtime.isDryRun()) return undefined;
    const service = serviceOf(props as KubeObject) as ServiceName;
    if (componentOf(props as KubeObject) !== "db-sync" || !settings.services.includes(service))
      return undefined;
    delayDependents(resource, async () => {
      const [status, before] = await Promise.all([valueOf((resource as KubernetesResource).status), records]);
      // An update with --target may have left the Job out.
      if (!before || !status?.completionTime) return;
      const migration = {
        service,
        release: releaseOf(settings, service),
        ended: compactTime(status.completionTime),
      };
      await recordMigration(migration, before.recordedMigrations, before.kubectl).catch((error: unknown) =>
        pulumi.log.warn(`the next update will record the migration of ${service}: ${messageOf(error)}`),
      );
    });
    return undefined;
  };
}
