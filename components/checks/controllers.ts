import type { Spec } from "../../settings/footprints";
import { gatewayClass, installsCertManager, installsGateway } from "../../settings/gateway";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";
import { namesIssuer } from "./issuers";
import { usesSiteGateway } from "./site-gateway";

/* Naming an existing Gateway, class or issuer uninstalls the stack's own controller, so they must not depend on it. */

/** An annotation of a controller's Deployment. One that a program installs beside the cloud lacks it. */
export const installedByCloud = "genestack.io/installed-by-cloud";

type Given = Pick<Facts, "workloads" | "certManagers" | "siteGateway">;

export function checkControllers(cluster: Given, settings: Settings): Finding[] {
  const isOurs = (name: string): boolean =>
    cluster.workloads.some(
      ({ metadata }) => metadata.name === name && metadata.annotations?.[installedByCloud],
    );
  const losesEnvoy = isOurs("envoy-gateway") && !installsGateway(settings.gateway);
  const losesCertManager =
    isOurs("cert-manager") && cluster.certManagers.length === 1 && !installsCertManager(settings);
  return [
    ...(losesEnvoy && classOf(settings, cluster) === gatewayClass ? [needsEnvoy] : []),
    ...(losesCertManager && namesIssuer(settings) ? [needsCertManager] : []),
  ];
}

function classOf({ gateway }: Settings, { siteGateway }: Given): string | undefined {
  if (!gateway || !("name" in gateway)) return gateway?.class;
  const found = siteGateway?.gateways.find(
    ({ metadata }) => metadata.name === gateway.name && metadata.namespace === gateway.namespace,
  );
  return found?.spec.gatewayClassName;
}

const needsEnvoy: Finding = {
  what: `the GatewayClass ${gatewayClass} needs the stack's Envoy Gateway, which this update would uninstall`,
  remedy: "use a Gateway or GatewayClass of another controller, or omit class and name in genestack:gateway",
  blocks: "every update",
};

const needsCertManager: Finding = {
  what: "the issuer in the settings needs the stack's cert-manager, which this update would uninstall",
  remedy: "install your own cert-manager in another namespace first, or keep the previous setting",
  blocks: "every update",
};

export const controllers = defineCheck({
  id: "controllers",
  ensures: "The update uninstalls no controller that the settings depend on",
  applies: ({ settings }: Spec) => usesSiteGateway(settings) || namesIssuer(settings),
  needs: ["workloads", "certManagers", "siteGateway"],
  run: (facts, { settings }: Spec) => checkControllers(facts, settings),
});
