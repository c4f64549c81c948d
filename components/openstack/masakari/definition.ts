import { z } from "zod";
import { monitorsImage, pinned } from "../../../releases/images";
import { releaseOf } from "../../../releases/selection";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { imageReference, purgingSettings } from "../../service/settings";
import { type NovaSpec, runsLibvirt } from "../nova/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "instance-ha",
    port: 15868,
    nodePort: 30868,
    host: "instance-ha",
    probe: { path: "/segments", asAdmin: true as const },
  },
};

const settings = purgingSettings
  .extend({ monitorsImage: imageReference.optional(), fencing: z.enum(["taint", "external"]).optional() })
  .default({});

export type MasakariSpec = NovaSpec & CloudSpec<{ masakari: z.output<typeof settings> }>;

/** The image of the instance monitor. Undefined if none runs. */
export function monitorsImageOf(spec: MasakariSpec): string | undefined {
  const { services, masakari, imageRegistry } = spec.settings;
  if (!services.includes("masakari") || !runsLibvirt(spec)) return undefined;
  return masakari.monitorsImage === undefined
    ? monitorsImage(releaseOf(spec.settings, "masakari"), imageRegistry)
    : pinned(masakari.monitorsImage);
}

export const masakari = {
  name: "masakari",
  kind: "Masakari",
  requires: ["keystone", "nova"],
  endpoints,
  settings,
  upstream,
  backup: { restorableAlone: true },
  agentRoles: { masakari: ["compute"] },
  images: (spec) => {
    const monitors = monitorsImageOf(spec);
    return monitors ? [monitors] : [];
  },
} as const satisfies ServiceDefinition<MasakariSpec>;
