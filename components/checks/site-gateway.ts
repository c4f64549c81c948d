import { namespace } from "../../lib/kube/client";
import type { KubeObject } from "../../lib/kube/objects";
import { hostsOf } from "../../settings/addresses";
import type { Spec } from "../../settings/footprints";
import { installsGateway } from "../../settings/gateway";
import type { Settings } from "../../settings/schema";
import { gatewayApi, type SiteGateway } from "../live/gateway";
import { defineCheck, type Finding } from "../live/check";
import { rejectionOf } from "./gateway-routes";

export const usesSiteGateway = ({ gateway }: Settings): boolean =>
  gateway !== undefined && !installsGateway(gateway);

/** @param rendered the services' objects, if the caller has them. Their patches may have changed the routes. */
export function checkSiteGateway(site: SiteGateway, settings: Settings, rendered?: KubeObject[]): Finding[] {
  if (!usesSiteGateway(settings)) return [];
  const routes = rendered?.filter(({ kind }) => kind === "HTTPRoute") ?? routesOf(settings);
  const usesTimeouts = routes.some(({ spec }) => spec.rules?.some((rule: object) => "timeouts" in rule));
  return [
    ...(usesTimeouts && !site.hasTimeouts ? [noTimeouts] : []),
    ...(settings.internalTls && !site.hasBackendTls ? [noBackendTls] : []),
    // With a GatewayClass, the update itself creates the Gateway.
    ...(settings.gateway && "name" in settings.gateway ? checkRoutes(routes, site) : []),
  ];
}

const noTimeouts: Finding = {
  what: `the routes need HTTPRoute of ${gatewayApi}/v1 with timeouts, which the cluster lacks`,
  remedy: "install the CRDs of Gateway API 1.2 or later, and a controller that supports it",
  blocks: "every update",
};

/** Without it, the update would switch the APIs to TLS while the site's gateway keeps sending plain HTTP. */
const noBackendTls: Finding = {
  what: `genestack:internalTls needs BackendTLSPolicy of ${gatewayApi}/v1, which the cluster lacks`,
  remedy: "install the CRDs of Gateway API 1.4 or later, and a controller that supports it",
  blocks: "every update",
};

/** The routes as far as the settings determine them. */
function routesOf(settings: Settings): KubeObject[] {
  const { gateway } = settings;
  const parentRefs =
    gateway && "name" in gateway
      ? [{ name: gateway.name, namespace: gateway.namespace, sectionName: gateway.listener }]
      : [];
  return hostsOf(settings).map((host) => ({
    apiVersion: `${gatewayApi}/v1`,
    kind: "HTTPRoute",
    metadata: { name: host, namespace },
    spec: { parentRefs, hostnames: [host], rules: [{ timeouts: {} }] },
  }));
}

/** Kubernetes stores a route that no Gateway accepts, so its update would succeed. One finding for each cause. */
function checkRoutes(routes: KubeObject[], site: SiteGateway): Finding[] {
  const rejected = routes.flatMap((route) => {
    const rejection = rejectionOf(route, site);
    return rejection ? [{ route, ...rejection }] : [];
  });
  const remedies = new Map(rejected.map(({ what, remedy }) => [what, remedy]));
  return [...remedies].map(([cause, remedy]) => {
    const affected = rejected.filter(({ what }) => what === cause).map(({ route }) => route);
    const others = affected.length > 1 ? ` and ${affected.length - 1} more` : "";
    return {
      what: `${cause}, so ${affected[0]!.spec.hostnames?.[0]}${others} would be unreachable`,
      remedy,
      // The Gateway of a new cloud or service may be prepared afterwards.
      blocks: affected.some((route) => isServed(route, site)) ? "a later update" : "nothing",
      warnsAlways: true,
    };
  });
}

/** Whether a Gateway accepts the route as it is before the update. */
function isServed({ metadata: { name } }: KubeObject, site: SiteGateway): boolean {
  const current = site.routes.find(({ metadata }) => metadata.name === name);
  return current !== undefined && rejectionOf(current, site) === undefined;
}

export const siteGateway = defineCheck({
  id: "site-gateway",
  ensures: "The cluster's own Gateway accepts the cloud's routes",
  applies: ({ settings }: Spec) => usesSiteGateway(settings),
  needs: ["siteGateway"],
  uses: ["rendered"],
  run: ({ siteGateway, rendered }, { settings }: Spec) =>
    siteGateway ? checkSiteGateway(siteGateway, settings, rendered) : [],
});
