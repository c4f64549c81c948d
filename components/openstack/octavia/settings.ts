import type { z } from "zod";
import { UserError } from "../../../lib/error";
import { amphoraImage, pinned } from "../../../releases/images";
import type { CloudSpec } from "../../service/cloud-spec";
import { purgingSettings } from "../../service/settings";
import type { NeutronSpec } from "../neutron/settings";
import { runsLibvirt } from "../nova/settings";
import { amphoraSettings } from "./amphora-settings";

export const octaviaSettings = purgingSettings.extend({ amphora: amphoraSettings.optional() }).default({});

export type OctaviaSpec = NeutronSpec & CloudSpec<{ octavia: z.output<typeof octaviaSettings> }>;

/** The CAs and certificates of the controllers and amphorae: scripts/amphora_certificates.py fills it. */
export const amphoraSecret = "octavia-amphora";

/** The image with the amphora disk. Undefined without amphorae, and if the settings select no image. */
export function amphoraImageOf({
  octavia: { amphora },
  imageRegistry,
}: OctaviaSpec["settings"]): string | undefined {
  if (!amphora) return undefined;
  return amphora.image === undefined ? amphoraImage(imageRegistry) : pinned(amphora.image);
}

/** The Octavia provider for Magnum's clusters: amphora has more features, OVN is always there. */
export function octaviaProviderOf({
  services,
  octavia,
}: OctaviaSpec["settings"]): "amphora" | "ovn" | undefined {
  if (!services.includes("octavia")) return undefined;
  return octavia.amphora ? "amphora" : "ovn";
}

export function checkAmphorae(spec: OctaviaSpec): void {
  if (!spec.settings.octavia.amphora) return;
  if (!runsLibvirt(spec))
    throw new UserError("genestack:octavia.amphora needs real instances", {
      remedy:
        "add nova to genestack:services, with compute.driver libvirt; or remove amphora to use OVN's load balancers",
    });
  if (amphoraImageOf(spec.settings) === undefined)
    throw new UserError("genestack:octavia.amphora: no public registry has an amphora image", {
      remedy:
        "run genestack images push REGISTRY, and set genestack:imageRegistry or genestack:octavia.amphora.image",
    });
}
