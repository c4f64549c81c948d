import { z } from "zod";
import { UserError } from "../../../lib/error";
import { checkConfiguration, errorsOf, findingText } from "../../../releases/catalogue/check";
import { libvirtImage, pinned } from "../../../releases/images";
import { releaseOf } from "../../../releases/selection";
import { labels } from "../../chart/name-settings";
import type { CloudSpec } from "../../service/cloud-spec";
import type { Draft } from "../../service/definition";
import { configuration, nodeNetwork, purgingSettings } from "../../service/settings";
import { backendsOf, type CinderSpec } from "../cinder/settings";
import { compute, usualNodes } from "./compute";
import type { Scheduling } from "./filters";

const computeGroup = z.strictObject({
  label: labels.refine((label) => Object.keys(label).length === 1, "one label, such as { cpus: pinned }"),
  config: configuration.optional(),
});

export const novaSettings = purgingSettings
  .extend({
    compute: compute.optional(),
    computeGroups: z
      .record(z.string().regex(/^[a-z0-9]([a-z0-9-]{0,28}[a-z0-9])?$/, "a name such as pinned"), computeGroup)
      .optional(),
    console: z.enum(["novnc", "none"]).optional(),
    migrationNetwork: nodeNetwork.optional(),
  })
  .default({});

export type ComputeSettings = z.output<typeof compute>;

export type NovaSpec = CinderSpec &
  CloudSpec<
    { nova: z.output<typeof novaSettings>; resources: NonNullable<Scheduling["declared"]> },
    { compute: ComputeSettings; reservedMemory: number }
  >;

/** The compute driver and its nodes. */
export function computeOf({ settings, footprint }: NovaSpec): ComputeSettings {
  const compute = settings.nova.compute ?? footprint.compute;
  const { labels } = settings.nodes.compute;
  return labels ? { ...compute, nodes: labels } : compute;
}

export function computeLabels(spec: NovaSpec): Record<string, string> {
  const { nodes, driver } = computeOf(spec);
  return nodes ?? usualNodes[driver];
}

export const runsLibvirt = (spec: NovaSpec): boolean =>
  spec.settings.services.includes("nova") && computeOf(spec).driver === "libvirt";

/** The image of libvirtd and QEMU. */
export function libvirtImageOf(settings: NovaSpec["settings"]): string {
  const { compute } = settings.nova;
  const own = compute?.driver === "libvirt" ? compute.image : undefined;
  return own === undefined ? libvirtImage(releaseOf(settings, "nova"), settings.imageRegistry) : pinned(own);
}

/** Mistakes in the options of compute groups. */
export function wrongGroupOptions({ settings }: Draft<NovaSpec>): string[] {
  const release = releaseOf(settings, "nova");
  const { config: defaults, computeGroups = {} } = settings.nova ?? {};
  return Object.entries(computeGroups).flatMap(([group, { config = {} }]) =>
    errorsOf(checkConfiguration({ service: "nova", release, config, defaults })).map(
      (finding) => `genestack:nova.computeGroups.${group}.config: ${findingText(finding)}`,
    ),
  );
}

/** The nova-compute of Ironic would replace that of such a group. */
export const wrongGroupNames = ({ settings: { services, nova } }: Draft<NovaSpec>): string[] =>
  services?.includes("ironic") && nova?.computeGroups?.ironic
    ? ["genestack:nova.computeGroups.ironic: Ironic needs the name nova-compute-ironic; rename the group"]
    : [];

export function checkVolumes(spec: NovaSpec): void {
  if (spec.settings.footprint === "aio" || !spec.settings.services.includes("cinder")) return;
  const { driver } = computeOf(spec);
  const files = Object.entries(backendsOf(spec)).find(([, { type }]) => type === "files");
  if (!files || driver === "fake") return;
  throw new UserError(
    `genestack:cinder.backends.${files[0]}: instances cannot attach volumes of type files`,
    {
      why: `the files are on one node, but genestack:nova.compute runs the driver ${driver} on several`,
      remedy: "use backends of type rbd, lvm or nfs; for a trial, use driver: fake or the footprint aio",
    },
  );
}
