import { z } from "zod";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { need } from "../../service/needs";
import { serviceSettings } from "../../service/settings";
import { type NovaSpec, runsLibvirt } from "../nova/settings";
import { definitions } from "./definitions";
import { upstream } from "./upstream";

const settings = serviceSettings.extend({ definitions: definitions.optional() }).default({});

export type CeilometerSpec = NovaSpec & CloudSpec<{ ceilometer: z.output<typeof settings> }>;

export const ceilometer = {
  name: "ceilometer",
  kind: "Ceilometer",
  requires: ["keystone", "gnocchi", "nova"],
  endpoints: {},
  settings,
  upstream,
  agentRoles: { ceilometer: ["compute"] },
  imageNeeds: (spec) =>
    runsLibvirt(spec) ? [need("ceilometer", "ceilometer", "libvirt-python", "polling instances")] : [],
} as const satisfies ServiceDefinition<CeilometerSpec>;
