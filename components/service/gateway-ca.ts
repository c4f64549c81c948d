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

export function gatewayCaFile(service: string, ca: GatewayCa): GatewayCaFile {
  if ("pem" in ca) return { path: `/etc/${service}/${text}`, texts: { [text]: ca.pem } };
  const volume: VolumeValues = { path: folder, secret: ca.secret, keys: [key] };
  return {
    path: `${folder}/${key}`,
    volumes: { "gateway-ca": ca.optional ? { ...volume, optional: true } : volume },
  };
}
