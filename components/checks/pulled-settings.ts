import type { KubeObject } from "../../lib/kube/objects";
import { releaseOf } from "../../releases/selection";
import { type Component, shippedRelease, versions } from "../../releases/versions";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { releaseOfJob } from "../live/migrations";
import { readersOf } from "../live/secret-references";
import { defineCheck, type Finding } from "../live/check";

/** A setting of the shipped stack files that differs from what the cloud runs. */
interface Change {
  effect: string;
  /** Path -> the value that keeps the cloud as it is. */
  keep: Record<string, string>;
  /** How to make the change on purpose. */
  later: string;
}

/**
 * When this project ships its stack files with a newer release, `git pull` changes the settings of whoever uses them. So the first
 * update after that neither upgrades a service by `genestack:release` nor interrupts the APIs to turn on internal TLS.
 */
export function checkPulledSettings(
  { shippedRelease: shippedBefore, workloads }: Pick<Facts, "shippedRelease" | "workloads">,
  settings: Settings,
  stack?: string,
): Finding[] {
  if (shippedBefore === shippedRelease) return [];
  const changes = [...upgrade(workloads, settings), ...newTls(workloads, settings)];
  if (changes.length === 0) return [];
  const keep = changes.flatMap((change) => Object.entries(change.keep));
  const command = commandToSet(keep) + (stack === undefined ? "" : ` --stack ${stack}`);
  return [
    {
      what: `the stack file would ${changes.map(({ effect }) => effect).join(" and ")}, like the one that this project now ships`,
      remedy:
        `keep the cloud as it is with \`${command}\`, and repeat the update. ` +
        `Afterwards, you can ${changes.map(({ later }) => later).join(" and ")}`,
      blocks: "every update",
    },
  ];
}

const workloadsOf = (service: Component, workloads: KubeObject[]): KubeObject[] =>
  workloads.filter(({ metadata }) => metadata.labels?.["app.kubernetes.io/name"] === service);

interface Running {
  service: Component;
  release: string;
}

function upgrade(workloads: KubeObject[], settings: Settings): Change[] {
  if (settings.release !== shippedRelease) return [];
  const running = settings.services
    .filter((service) => settings[service].release === undefined)
    .flatMap((service): Running[] => {
      const releases = workloadsOf(service, workloads).flatMap((workload) => releaseOfJob(workload) ?? []);
      return releases.length === 0 ? [] : [{ service, release: releases.sort().at(-1)! }];
    });
  const older = running.filter(({ service, release }) => release < releaseOf(settings, service));
  if (older.length === 0) return [];
  const [oldest] = older.map(({ release }) => release).sort();
  return [
    {
      effect: `upgrade this cloud from ${oldest} to ${shippedRelease}`,
      keep: settingsFor(running),
      later: `upgrade it step by step with \`genestack upgrade ${shippedRelease}\``,
    },
  ];
}

function settingsFor(running: Running[]): Change["keep"] {
  if (running.every(({ service, release }) => release === versions[service])) return { release: "" };
  const [first, ...others] = new Set(running.map(({ release }) => release));
  if (others.length === 0) return { release: first! };
  return Object.fromEntries(running.map(({ service, release }) => [`${service}.release`, release]));
}

function newTls(workloads: KubeObject[], { footprint, internalTls }: Settings): Change[] {
  const keystone = workloadsOf("keystone", workloads);
  const runsPlain = keystone.length > 0 && readersOf("keystone-tls", keystone).length === 0;
  if (footprint !== "base" || internalTls !== true || !runsPlain) return [];
  return [
    {
      effect: "interrupt the APIs for minutes to turn on internal TLS",
      keep: { internalTls: "false" },
      later: "turn on genestack:internalTls in a maintenance window",
    },
  ];
}

function commandToSet(values: [path: string, value: string][]): string {
  if (values.every(([, value]) => value === "")) return "pulumi config rm genestack:release";
  const flags = values.map(([path, value]) => `--plaintext genestack:${path}=${value}`);
  return `pulumi config set-all --path ${flags.join(" ")}`;
}

export const pulledSettings = defineCheck({
  id: "pulled-settings",
  ensures: "A pulled stack file neither upgrades the cloud nor turns on TLS by surprise",
  guardsData: true,
  needs: ["shippedRelease", "workloads"],
  uses: ["stack"],
  run: (facts, { settings }: Spec) => checkPulledSettings(facts, settings, facts.stack),
});
