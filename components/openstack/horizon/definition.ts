import type { z } from "zod";
import { size } from "../../../lib/quantities";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { serviceSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  dashboard: { port: 8080, nodePort: 30080, host: "dashboard", probe: { path: "/auth/login/" } },
};

const settings = serviceSettings.extend({ maxUploadSize: size.optional() }).default({});

export type HorizonSpec = CloudSpec<{ horizon: z.output<typeof settings> }>;

export const horizon = {
  name: "horizon",
  kind: "Horizon",
  byDefault: true,
  requires: ["keystone"],
  endpoints,
  settings,
  upstream,
} as const satisfies ServiceDefinition;
