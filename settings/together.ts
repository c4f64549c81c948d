import { isIPv4 } from "node:net";
import { UserError } from "../lib/error";
import type { Footprint } from "./footprints";
import { amphoraImageOf, hasAmphorae } from "./images";
import type { Settings } from "./schema";

/** Refuses choices that are right each by itself, and do not work together. */
export function checkTogether(settings: Settings, footprint: Footprint): void {
  checkGateway(settings);
  checkInternalTls(settings);
  checkVolumes(settings, footprint);
  checkAmphorae(settings, footprint);
  checkMachineNetwork(settings, footprint);
  checkRegistryLogin(settings);
}

function checkGateway({ gateway, domain }: Settings): void {
  if (gateway && isIPv4(domain))
    throw new UserError("genestack:gateway routes by hostname, but genestack:domain is an IP address", {
      remedy: "set a domain such as cloud.example.org, or remove the gateway to use NodePorts",
    });
}

function checkInternalTls({ gateway, internalTls, domain }: Settings): void {
  if (internalTls === false) return;
  if (isIPv4(domain))
    throw new UserError("genestack:internalTls needs hostnames, but genestack:domain is an IP address", {
      why: "clients of the NodePorts would get certificates that are valid only for Service names",
      remedy: "set a domain such as cloud.example.org, and genestack:gateway",
    });
  if (internalTls === true && gateway && "certificate" in gateway && "issuer" in gateway.certificate)
    throw new UserError("genestack:internalTls would install cert-manager, which the cluster already has", {
      why: "genestack:gateway.certificate refers to one of its issuers",
      remedy:
        "use a ClusterIssuer that can issue certificates for Service names: internalTls: { issuer: NAME }",
    });
}

function checkVolumes({ services, nova, cinder, ...settings }: Settings, footprint: Footprint): void {
  if (settings.footprint === "aio" || !services.includes("cinder") || !services.includes("nova")) return;
  const { driver } = nova.compute ?? footprint.compute;
  const files = Object.entries(cinder.backends ?? footprint.volumes).find(([, { type }]) => type === "files");
  if (!files || driver === "fake") return;
  throw new UserError(
    `genestack:cinder.backends.${files[0]}: instances cannot attach volumes of type files`,
    {
      why: `the files are on one node, but genestack:nova.compute runs the driver ${driver} on several`,
      remedy: "use backends of type rbd, lvm or nfs; for a trial, use driver: fake or the footprint aio",
    },
  );
}

function checkAmphorae(settings: Settings, footprint: Footprint): void {
  if (!hasAmphorae(settings)) return;
  const { driver } = settings.nova.compute ?? footprint.compute;
  if (!settings.services.includes("nova") || driver === "fake")
    throw new UserError("genestack:octavia.amphora needs real instances", {
      remedy:
        "add nova to genestack:services, with compute.driver libvirt; or remove amphora to use OVN's load balancers",
    });
  if (amphoraImageOf(settings) === undefined)
    throw new UserError("genestack:octavia.amphora: no public registry has an amphora image", {
      remedy:
        "run genestack images push REGISTRY, and set genestack:imageRegistry or genestack:octavia.amphora.image",
    });
}

function checkMachineNetwork(
  { services, ironic: { network }, neutron }: Settings,
  footprint: Footprint,
): void {
  if (!services.includes("ironic") || !network) return;
  if (!services.includes("neutron"))
    throw new UserError("genestack:ironic.network needs Neutron", {
      remedy: "add neutron to genestack:services",
    });
  const { physicalNetwork, vlan } = network;
  const provider = (neutron.providerNetworks ?? footprint.network.providerNetworks)[physicalNetwork];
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

function checkRegistryLogin({ imageRegistry, imageRegistryLogin }: Settings): void {
  if (imageRegistry === "" && imageRegistryLogin.username !== undefined)
    throw new UserError("genestack:imageRegistryLogin is set without a registry", {
      remedy: "set genestack:imageRegistry, or remove the credentials",
    });
}
