import { images } from "../../../releases/images";
import type { ServiceDefinition } from "../../service/definition";
import { serviceSettings } from "../../service/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "messaging",
    port: 8888,
    nodePort: 30888,
    host: "messaging",
    probe: { path: "/v2/queues", headers: { "client-id": "00000000-0000-4000-8000-000000000000" } },
  },
};

export const zaqar = {
  name: "zaqar",
  kind: "Zaqar",
  requires: ["keystone"],
  endpoints,
  settings: serviceSettings.default({}),
  upstream,
  images: ({ settings }) => [images(settings.imageRegistry).valkey],
} as const satisfies ServiceDefinition;
