import type { KubeObject } from "../../lib/kube/objects";
import type { Spec } from "../../settings/footprints";
import { disposableSecrets } from "../../settings/services";
import type { Facts } from "../live/facts";
import { readersOf } from "../live/secret-references";
import { defineCheck, type Finding } from "../live/check";

type Objects = Pick<Facts, "secrets" | "workloads" | "daemonSets" | "jobs" | "roles">;

/**
 * An update would replace running pods with ones that cannot start. `--refresh` alone does not help: it recreates the Secret without
 * data, because the state has the Job as complete. With the Job deleted, it recreates both.
 */
export function checkFilledSecrets(
  { secrets, workloads, daemonSets, jobs, roles }: Objects,
  { settings }: Spec,
): Finding[] {
  return disposableSecrets(settings).flatMap((name): Finding[] => {
    const keys = secrets.get(name);
    if (keys?.size || readersOf(name, [...workloads, ...daemonSets, ...jobs]).length === 0) return [];
    const accounts = roles.filter((role) => mayFill(role, name)).map(({ metadata }) => metadata.name);
    const fillers = jobs.filter((job) => accounts.includes(job.spec.template.spec.serviceAccountName));
    // An update reruns a Job that has not completed.
    if (fillers.length === 0 || fillers.some(({ status }) => !status?.completionTime)) return [];
    const names = fillers.map(({ metadata }) => metadata.name).join(" ");
    return [
      {
        what: `the Secret openstack/${name} is ${keys ? "empty" : "missing"}, so new pods that read it cannot start`,
        remedy: `read docs/operate/credentials.md#recreate-a-deleted-secret, then run \`kubectl delete jobs -n openstack ${names}\` and \`pulumi up --refresh\``,
        blocks: "every update",
      },
    ];
  });
}

function mayFill(role: KubeObject, secret: string): boolean {
  const rules: { resourceNames?: string[]; verbs: string[] }[] = role.rules ?? [];
  return rules.some(({ resourceNames, verbs }) => resourceNames?.includes(secret) && verbs.includes("patch"));
}

export const lostSecrets = defineCheck({
  id: "lost-secrets",
  ensures: "No Secret that a Job has filled is missing",
  needs: ["secrets", "workloads", "daemonSets", "jobs", "roles"],
  run: checkFilledSecrets,
});
