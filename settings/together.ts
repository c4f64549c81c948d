import { isIPv4 } from "node:net";
import { isDeepStrictEqual } from "node:util";
import { checkResources } from "../components/resources/check";
import { UserError } from "../lib/error";
import type { Footprint } from "./footprints";
import type { Settings } from "./schema";
import { installedServices } from "./services";

/** Refuses choices that are right each by itself, and do not work together. */
export function checkTogether(settings: Settings, footprint: Footprint): void {
  checkGateway(settings);
  checkInternalTls(settings);
  for (const service of installedServices(settings)) service.check?.({ settings, footprint });
  checkResources({ settings, footprint });
  checkNodeLabels(settings);
  checkRegistryLogin(settings);
}

function checkGateway({ gateway, domain }: Settings): void {
  if (gateway && isIPv4(domain))
    throw new UserError("genestack:gateway routes by hostname, but genestack:domain is an IP address", {
      remedy: "set a domain such as cloud.example.org, or remove the gateway to use NodePorts",
    });
}

function checkInternalTls({ gateway, internalTls, domain }: Settings): void {
  if (!internalTls) return;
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

function checkRegistryLogin({ imageRegistry, imageRegistryLogin }: Settings): void {
  if (imageRegistry === "" && imageRegistryLogin.username !== undefined)
    throw new UserError("genestack:imageRegistryLogin is set without a registry", {
      remedy: "set genestack:imageRegistry, or remove the credentials",
    });
}

/** Each role's labels have a second, service-level key. Two different values would silently ignore one. */
function checkNodeLabels({ nodes, nova, neutron }: Settings): void {
  const pairs = [
    ["compute", "nova.compute.nodes", nova.compute?.nodes],
    ["network", "neutron.nodes", neutron.nodes],
  ] as const;
  for (const [role, key, labels] of pairs)
    if (labels && nodes[role].labels && !isDeepStrictEqual(labels, nodes[role].labels))
      throw new UserError(`genestack:nodes.${role}.labels and genestack:${key} select different nodes`, {
        remedy: `remove genestack:${key}`,
      });
}
