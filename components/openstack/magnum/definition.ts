import type { z } from "zod";
import { objectName } from "../../chart/name-settings";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { need } from "../../service/needs";
import { serviceSettings } from "../../service/settings";
import type { OctaviaSpec } from "../octavia/settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "container-infra",
    port: 9511,
    nodePort: 30951,
    host: "container-infrastructure-management",
    probe: { path: "/clusters" },
  },
};

const settings = serviceSettings.extend({ managementCluster: objectName.optional() }).default({});

export type MagnumSpec = OctaviaSpec & CloudSpec<{ magnum: z.output<typeof settings> }>;

export const magnum = {
  name: "magnum",
  kind: "Magnum",
  requires: ["keystone", "glance", "barbican", "neutron", "nova", "heat"],
  endpoints,
  settings,
  upstream,
  imageNeeds: ({ settings }) =>
    settings.magnum.managementCluster === undefined
      ? []
      : [need("magnum.managementCluster", "magnum", "magnum-capi-helm", "Cluster API")],
  secretNeeds: ({ settings: { magnum } }) =>
    magnum.managementCluster === undefined
      ? []
      : [{ setting: "magnum.managementCluster", secret: magnum.managementCluster, keys: ["kubeconfig"] }],
} as const satisfies ServiceDefinition<MagnumSpec>;
