import { z } from "zod";
import { UserError } from "../../../lib/error";
import type { CloudSpec } from "../../service/cloud-spec";
import type { ServiceDefinition } from "../../service/definition";
import { type ImageNeed, need } from "../../service/needs";
import { serviceSettings } from "../../service/settings";
import { networkOf, type NeutronSpec } from "../neutron/settings";
import { agentImages, machineNetwork } from "./settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: {
    type: "baremetal",
    port: 6385,
    nodePort: 30385,
    host: "baremetal",
    probe: { path: "/v1/nodes", headers: { "x-openstack-ironic-api-version": "1.80" } },
  },
};

const settings = serviceSettings
  .extend({ agent: agentImages.optional(), network: machineNetwork.optional() })
  .default({});

export type IronicSpec = NeutronSpec & CloudSpec<{ ironic: z.output<typeof settings> }>;

function check(spec: IronicSpec): void {
  const { network } = spec.settings.ironic;
  if (!network) return;
  if (!spec.settings.services.includes("neutron"))
    throw new UserError("genestack:ironic.network needs Neutron", {
      remedy: "add neutron to genestack:services",
    });
  const { physicalNetwork, vlan } = network;
  const provider = networkOf(spec).providerNetworks[physicalNetwork];
  const key = `genestack:neutron.providerNetworks.${physicalNetwork}`;
  if (!provider)
    throw new UserError(`genestack:ironic.network: physical network "${physicalNetwork}" is not defined`, {
      remedy: `set its bridge and interface in ${key}`,
    });
  if (vlan === undefined ? provider.flat === false : provider.vlans === undefined)
    throw new UserError(
      `genestack:ironic.network: ${physicalNetwork} has no ${vlan ? "VLANs" : "flat network"}`,
      {
        remedy: vlan ? `set ${key}.vlans, or remove vlan` : `set vlan, or remove ${key}.flat`,
      },
    );
}

/** With `network` nodes can boot by PXE, and without `agent` they can name a prebuilt ISO in `driver_info`. */
function imageNeeds({ settings }: IronicSpec): ImageNeed[] {
  const { agent, network } = settings.ironic;
  const iso = need(agent ? "ironic.agent" : "ironic", "ironic", "mkisofs", "building virtual media ISOs");
  return [{ ...iso, optional: network !== undefined || agent === undefined }];
}

export const ironic = {
  name: "ironic",
  kind: "Ironic",
  requires: ["keystone", "glance"],
  endpoints,
  settings,
  upstream,
  lasting: [
    {
      options: {
        DEFAULT: [
          "default_boot_interface",
          "default_deploy_interface",
          "default_inspect_interface",
          "default_network_interface",
          "default_resource_class",
        ],
      },
      stays: "nodes keep the value that they were enrolled with",
    },
  ],
  backup: { disposable: ["ironic-network"] },
  check,
  imageNeeds,
} as const satisfies ServiceDefinition<IronicSpec>;
