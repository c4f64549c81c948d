import * as pulumi from "@pulumi/pulumi";
import { type JsonObject, registerObject } from "../chart";
import type { GatewayReference, IssuedCertificate } from "./gateway";
import { labelsOf } from "./labels";

/** An authority that gives certificates by ACME, to whoever proves that a name is theirs. */
export interface Acme {
  /** Directory of the authority. */
  server: string;
  /** Where it writes to before a certificate ends. */
  email?: string;
  /** Certificate by which its server is known, as PEM. Default: the authorities that everybody knows. */
  ca?: string;
  /**
   * How names are proven by records in the DNS: https://cert-manager.io/docs/configuration/acme/dns01. Default: by pages
   * that the gateway leads to.
   */
  dns?: JsonObject;
}

/** An authority of one's own. */
export interface Authority {
  /** Secret of type `kubernetes.io/tls` with its certificate and key. Default: they are made. */
  secret?: string;
}

export type IssuerArgs = {
  namespace: string;
  /** The listener for HTTP under the names that certificates are for. */
  gateway: GatewayReference;
  /** Secret with which the pods of pages pull their image. Default: none. */
  pullSecret?: string;
  /** Nodes of the HTTP-01 solver pods. Default: any. */
  placement?: { nodeSelector?: Record<string, string>; tolerations?: object[] };
} & ({ acme: Acme } | { authority: Authority });

/** An Issuer of a namespace, or a ClusterIssuer, whose Secrets are in the namespace of cert-manager. */
interface IssuerPlace {
  kind: "Issuer" | "ClusterIssuer";
  namespace: string;
}

const api = "cert-manager.io/v1";

/** A duration as cert-manager reads it. */
export const years = (count: number): string => `${count * 365 * 24}h`;

/** What cert-manager gets the certificates of a namespace from. */
export class Issuer extends pulumi.ComponentResource {
  readonly certificate: IssuedCertificate;

  constructor(name: string, args: IssuerArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:Issuer", name, {}, opts);
    const place: IssuerPlace = { kind: "Issuer", namespace: args.namespace };
    const under = { parent: this };
    if ("acme" in args) registerIssuer(name, place, { acme: acmeSpec(name, args.acme, page(args)) }, under);
    else if (args.authority.secret !== undefined)
      registerIssuer(name, place, { ca: { secretName: args.authority.secret } }, under);
    else createAuthority(name, place, this);
    // An authority on the internet may want to see the names lead here first, which is somebody's work.
    this.certificate = { issuer: name, kind: "Issuer", isPrompt: "authority" in args };
    this.registerOutputs({});
  }
}

/** Makes an authority, with its certificate and key in a Secret of its name, and the issuer that gives certificates of it. */
export function createAuthority(name: string, place: IssuerPlace, parent: pulumi.Resource): pulumi.Resource {
  const self = registerIssuer(`${name}-self`, place, { selfSigned: {} }, { parent });
  const certificate = registerObject(name, authorityObject(name, place), { parent, dependsOn: self });
  return registerIssuer(name, place, { ca: { secretName: name } }, { parent, dependsOn: certificate });
}

function registerIssuer(
  name: string,
  { kind, namespace }: IssuerPlace,
  spec: object,
  opts: pulumi.CustomResourceOptions,
): pulumi.Resource {
  const labels = labelsOf("cert-manager", name, "issuer");
  const metadata = { name, labels, ...(kind === "Issuer" ? { namespace } : {}) };
  return registerObject(`${name}-issuer`, { apiVersion: api, kind, metadata, spec }, opts);
}

const acmeSpec = (name: string, { server, email, ca, dns }: Acme, page: object) => ({
  server,
  ...(email ? { email } : {}),
  ...(ca ? { caBundle: Buffer.from(ca).toString("base64") } : {}),
  privateKeySecretRef: { name: `${name}-account` },
  solvers: [dns ? { dns01: dns } : { http01: { gatewayHTTPRoute: page } }],
});

function page({ gateway: { name, namespace, listener }, pullSecret, placement }: IssuerArgs): object {
  const spec = { ...(pullSecret ? { imagePullSecrets: [{ name: pullSecret }] } : {}), ...placement };
  return {
    parentRefs: [{ kind: "Gateway", name, namespace, sectionName: listener }],
    serviceType: "ClusterIP",
    ...(Object.keys(spec).length > 0 ? { podTemplate: { spec } } : {}),
  };
}

/** It outlives the certificates that it gives by far: who trusts it has been told so by hand. */
const authorityObject = (name: string, { kind, namespace }: IssuerPlace) => ({
  apiVersion: api,
  kind: "Certificate",
  metadata: {
    ...{ name, namespace, labels: labelsOf("cert-manager", name, "issuer") },
    annotations: { "pulumi.com/waitFor": "condition=Ready" },
  },
  spec: {
    ...{ isCA: true, commonName: `Genestack ${name}`, secretName: name, duration: years(10) },
    // Since 1.18, cert-manager would otherwise replace the key on renewal, which no client would trust.
    privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Never" },
    issuerRef: { group: "cert-manager.io", kind, name: `${name}-self` },
  },
});
