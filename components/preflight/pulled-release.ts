import { type Component, shippedRelease, versions } from "../../releases/versions";
import type { Settings } from "../../settings/schema";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";
import { releaseOfJob } from "./tables";

/**
 * When this project ships its stack files with a newer release, `git pull` changes `genestack:release` for whoever uses them. So the
 * first update after such a change never upgrades a service by that setting.
 */
export function checkPulledRelease(
  { shippedRelease: shippedBefore, workloads = [] }: Pick<Cluster, "shippedRelease" | "workloads">,
  settings: Settings,
  stack?: string,
): Finding[] {
  if (shippedBefore === shippedRelease || settings.release !== shippedRelease) return [];
  const running = settings.services
    .filter((service) => settings[service].release === undefined)
    .flatMap((service): Running[] => {
      const own = workloads.filter(
        (workload) => workload.metadata.labels?.["app.kubernetes.io/name"] === service,
      );
      const release = own
        .flatMap((workload) => releaseOfJob(workload) ?? [])
        .sort()
        .at(-1);
      return release === undefined ? [] : [{ service, release }];
    });
  const older = running.filter(({ release }) => release < shippedRelease);
  if (older.length === 0) return [];
  const command = commandToKeep(running) + (stack === undefined ? "" : ` --stack ${stack}`);
  const releases = [...new Set(older.map(({ release }) => release))].sort().join(", ");
  return [
    {
      what: `the stack file now sets genestack:release to ${shippedRelease}, which would upgrade this cloud from ${releases}`,
      remedy:
        `continue on the running releases with \`${command}\`. ` +
        `After the next update, \`genestack upgrade ${shippedRelease}\` upgrades the cloud step by step`,
      blocks: "every update",
    },
  ];
}

interface Running {
  service: Component;
  release: string;
}

function commandToKeep(running: Running[]): string {
  if (running.every(({ service, release }) => release === versions[service]))
    return "pulumi config rm genestack:release";
  const [only, ...others] = new Set(running.map(({ release }) => release));
  if (others.length === 0) return `pulumi config set genestack:release ${only}`;
  const flags = running.map(({ service, release }) => `--plaintext genestack:${service}.release=${release}`);
  return `pulumi config set-all --path ${flags.join(" ")}`;
}
