import { dirname } from "node:path/posix";
import type { ServiceDescription } from "./description";
import { type GatewayCa, gatewayCaTexts, gatewayCaVolume } from "./gateway-ca";
import { authorityFile } from "./internal-tls";
import { programText, python } from "./program";
import type { Surroundings } from "./surroundings";
import type { VolumeValues, WorkloadValues } from "./values";

/* A client has one CA file. If it calls both internal and public endpoints, that file needs the CAs of both. */

const name = "trust-bundle";

/** Inlined without its comments, so that the pod needs no further ConfigMap. */
const script = programText("ca-bundle.sh").replace(/^ *#.*\n/gm, "");

/**
 * Where a workload with `caBundle` has its bundle; undefined if the public CAs suffice. With internal TLS, the bundle takes
 * the place of the internal CA, because the service's other pods read the same options.
 */
export function caBundleFile(cas: { internalTls?: object; gatewayCa?: GatewayCa }): string | undefined {
  return cas.internalTls ? authorityFile : cas.gatewayCa && `/etc/${name}/ca.crt`;
}

/** Adds an init container that joins the public CAs, the internal CA and the gateway's CA. */
export function withCaBundle(pod: WorkloadValues, around: Surroundings): WorkloadValues {
  const bundle = caBundleFile(around);
  if (!bundle) return pod;
  const { internalTls, gatewayCa } = around;
  const { "internal-tls": internal, ...volumes } = pod.volumes ?? {};
  const sources: Record<string, VolumeValues> = {
    ...(internal && { "internal-tls": { ...internal, path: "/etc/internal-ca" } }),
    // Optional, so that the pods do not wait for a certificate that a site provides after the first update.
    ...(gatewayCa && { "gateway-ca": gatewayCaVolume({ ...gatewayCa, optional: true }) }),
  };
  const files = Object.values(sources).map(({ path, files }) => `${path}/${files?.[0] ?? "ca.crt"}`);
  return {
    ...pod,
    init: {
      ...pod.init,
      [name]: { command: ["sh", "-c", script, name, bundle, python, ...files], volumes: sources },
    },
    env: [
      ...(pod.env ?? []),
      { name: "REQUESTS_CA_BUNDLE", value: bundle },
      // Nothing reads it. The bundle is a copy, so another issuer must replace the pods.
      ...(internalTls?.issuer ? [{ name: "INTERNAL_CA_ISSUER", value: internalTls.issuer }] : []),
    ],
    volumes: { ...volumes, [name]: { path: dirname(bundle), sizeLimit: "16Mi" } },
  };
}

/** The chart's files that the init containers mount. */
export function caBundleTexts(
  { workloads }: ServiceDescription,
  { gatewayCa }: Surroundings,
): Record<string, string> {
  const isUsed = Object.values(workloads).some(({ caBundle }) => caBundle);
  return isUsed && gatewayCa ? gatewayCaTexts(gatewayCa) : {};
}
