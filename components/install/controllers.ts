import * as pulumi from "@pulumi/pulumi";
import { images } from "../../releases/images";
import type { Spec } from "../../settings/footprints";
import { gatewayClass, installsCertManager, installsGateway } from "../../settings/gateway";
import { controlPlanePlacement } from "../../settings/placement";
import type { Patch } from "../chart";
import { installedByCloud } from "../checks/controllers";
import { CertManager, EnvoyGateway } from "../infrastructure";
import { pullSecretFor } from "./image-pull-secret";

/** What makes Gateways and gets certificates. */
export interface Controllers {
  envoy?: EnvoyGateway;
  certManager?: CertManager;
}

/** For the preflight of a later update. */
const marked = (name: string): Patch => ({
  target: { kind: "Deployment", name },
  patch: { metadata: { annotations: { [installedByCloud]: "true" } } },
});

/** Installs them, as far as the settings need them and do not say that the cluster has them. */
export function createControllers(
  { settings, footprint }: Spec,
  priorityClassName: string,
  options: pulumi.ComponentResourceOptions,
): Controllers {
  const { gateway, internalTls, imageRegistry } = settings;
  const image = images(imageRegistry);
  const common = { namespace: "operators", priorityClassName, replicas: footprint.operators };
  const own = gateway && "certificate" in gateway ? gateway : undefined;
  const envoy = installsGateway(gateway)
    ? new EnvoyGateway(
        gatewayClass,
        {
          ...{ ...common, pullSecret: pullSecretFor(settings) },
          images: { controller: image.envoyGateway, proxy: image.envoy },
          proxies: footprint.service,
          tlsToServices: Boolean(internalTls),
          clusterDomain: settings.clusterDomain,
          placement: controlPlanePlacement(settings),
          externalTrafficPolicy: own?.externalTrafficPolicy,
          patches: [...(own?.controller?.patches ?? []), marked("envoy-gateway")],
          servicePatch: own?.envoy?.service,
          deploymentPatch: own?.envoy?.deployment,
        },
        options,
      )
    : undefined;
  const certManager = installsCertManager(settings)
    ? new CertManager(
        "cert-manager",
        {
          ...{ ...common, gatewayApi: gateway !== undefined },
          patches: [marked("cert-manager")],
          images: {
            controller: image.certManagerController,
            webhook: image.certManagerWebhook,
            cainjector: image.certManagerCainjector,
            acmesolver: image.certManagerAcmesolver,
          },
        },
        pulumi.mergeOptions(options, { dependsOn: envoy ? [envoy.definitions] : [] }),
      )
    : undefined;
  return { envoy, certManager };
}
