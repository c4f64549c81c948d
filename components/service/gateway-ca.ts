import type { ServiceDescription } from "./description";
import type { VolumeValues } from "./values";

/** The CA certificate that clients outside the cluster need to verify the public endpoints. */
export type GatewayCa =
  | { pem: string }
  | {
      /** Secret with the key `ca.crt`. No other key is mounted. */
      secret: string;
      /** Whether the Secret or the key may be missing, as with a public CA or before issuance. Default: false. */
      optional?: boolean;
    };

/** What a service adds to its description so that a workload can read the CA certificate. */
export interface GatewayCaFile {
  path: string;
  volumes?: Record<string, VolumeValues>;
  texts?: ServiceDescription["texts"];
}

const folder = "/etc/gateway-ca";
const key = "ca.crt";
const text = "gateway-ca.crt";

/** A volume with only the certificate. For a PEM, the chart also needs `gatewayCaTexts`. */
export function gatewayCaVolume(ca: GatewayCa): VolumeValues {
  if ("pem" in ca) return { path: folder, files: [text] };
  const volume: VolumeValues = { path: folder, secret: ca.secret, keys: [key] };
  return ca.optional ? { ...volume, optional: true } : volume;
}

export const gatewayCaTexts = (ca: GatewayCa): Record<string, string> =>
  "pem" in ca ? { [text]: ca.pem } : {};

export function gatewayCaFile(service: string, ca: GatewayCa): GatewayCaFile {
  if ("pem" in ca) return { path: `/etc/${service}/${text}`, texts: gatewayCaTexts(ca) };
  return { path: `${folder}/${key}`, volumes: { "gateway-ca": gatewayCaVolume(ca) } };
}
