import type { Footprint } from "../settings/footprints";
import type { Settings } from "../settings/schema";
import type { GatewayCa } from "./service/gateway-ca";

/* What one service needs to know about another, derived from the settings. */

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

/** The Octavia provider for Magnum's clusters: amphora has more features, OVN is always there. */
export function octaviaProviderOf({ services, octavia }: Settings): "amphora" | "ovn" | undefined {
  if (!services.includes("octavia")) return undefined;
  return octavia.amphora ? "amphora" : "ovn";
}

export const volumeBackupOf = ({ cinder }: Settings, footprint: Footprint): Footprint["backup"] =>
  cinder.backup ?? footprint.backup;

/** Whether cinder-backup runs. */
export const hasVolumeBackups = (settings: Settings, footprint: Footprint): boolean =>
  settings.services.includes("cinder") && volumeBackupOf(settings, footprint).type !== "none";
