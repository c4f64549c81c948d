import * as pulumi from "@pulumi/pulumi";
import { hostsOf } from "../../settings/addresses";
import { type CertificateSettings, gatewayClass } from "../../settings/gateway";
import { controlPlanePlacement } from "../../settings/placement";
import type { Settings } from "../../settings/schema";
import {
  type CertificateSource,
  clientPolicy,
  servicePolicy,
  Gateway,
  type GatewayReference,
  Issuer,
} from "../infrastructure";
import type { GatewayCa } from "../service/gateway-ca";
import type { Controllers } from "./controllers";
import { pullSecretFor } from "./image-pull-secret";

/** What leads to the services by name. */
export interface WayIn {
  reference: GatewayReference;
  /** What the names are to lead to in the DNS, where the stack has made it. */
  addresses?: pulumi.Output<string[]>;
  /** What must be there before a route can be. */
  definitions: pulumi.Resource[];
}

/** Makes the way in that the settings ask for; undefined where they ask for none. */
export function createGateway(
  settings: Settings,
  { envoy, certManager }: Controllers,
  options: pulumi.ComponentResourceOptions,
): WayIn | undefined {
  const { gateway, domain } = settings;
  if (!gateway) return undefined;
  if ("name" in gateway) return { reference: gateway, definitions: [] };
  const after = (...needed: (pulumi.Resource | undefined)[]) =>
    pulumi.mergeOptions(options, { dependsOn: needed.filter((one) => one !== undefined) });
  const target = { name: "gateway", namespace: "openstack" };
  const policies = envoy && {
    "gateway-clients": clientPolicy(target, gateway),
    "gateway-services": servicePolicy(target),
  };
  const made = new Gateway(
    target.name,
    {
      ...{ namespace: "openstack", domain, hosts: hostsOf(settings) },
      certificate: certificateSource(gateway.certificate, settings, after(certManager)),
      class: gateway.class ?? gatewayClass,
      policies,
      patches: gateway.patches,
    },
    after(envoy, certManager),
  );
  const { reference, addresses } = made;
  const definitions = envoy ? [envoy.definitions] : [];
  return { reference, addresses, definitions };
}

/** The certificate that is there, or what gives one, which is made where the settings do not name it. */
function certificateSource(
  certificate: CertificateSettings,
  settings: Settings,
  options: pulumi.ComponentResourceOptions,
): CertificateSource {
  if ("secret" in certificate || "issuer" in certificate) return certificate;
  const page = { name: "gateway", namespace: "openstack", listener: "http" };
  const args = {
    namespace: "openstack",
    gateway: page,
    pullSecret: pullSecretFor(settings),
    placement: controlPlanePlacement(settings),
    ...certificate,
  };
  return new Issuer(issuerName(certificate), args, options).certificate;
}

/** Another authority has another name: by that cert-manager sees that a certificate is to be replaced. */
function issuerName(
  certificate: Exclude<CertificateSettings, { secret: string } | { issuer: string }>,
): string {
  if ("authority" in certificate) return certificate.authority.secret ?? "authority";
  return new URL(certificate.acme.server).host.replace(":", "-");
}

/** The Secret that cert-manager fills for the Gateway, see infrastructure/gateway.ts. */
const issuedSecret = "gateway-certificate";

/** Undefined with a public ACME CA, with a Gateway that the stack does not manage, and without TLS. */
export function gatewayCaOf({ gateway }: Pick<Settings, "gateway">): GatewayCa | undefined {
  if (!gateway || !("certificate" in gateway)) return undefined;
  const { certificate } = gateway;
  if ("authority" in certificate) return { secret: issuedSecret };
  // cert-manager writes no ca.crt for ACME issuers.
  if ("acme" in certificate) return certificate.acme.ca ? { pem: certificate.acme.ca } : undefined;
  return { secret: "secret" in certificate ? certificate.secret : issuedSecret, optional: true };
}
