import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { type KubeObject, type KubernetesResource, type Patch, registerObject } from "../chart";
import { applyPatches } from "../chart/patch";
import { labelsOf } from "./labels";

/** Where routes lead in: a listener for HTTPS of a Gateway that is there, or that we make. */
export interface GatewayReference {
  name: string;
  namespace: string;
  /** Default: all listeners that take the route. */
  listener?: string;
}

/** A certificate that cert-manager gets from an issuer. */
export interface IssuedCertificate {
  issuer: string;
  kind: "ClusterIssuer" | "Issuer";
  /** Whether it comes at once, so that it can be waited for. Default: no. */
  isPrompt?: boolean;
}

/** What vouches for the host names: a Secret of type `kubernetes.io/tls`, or an issuer. */
export type CertificateSource = { secret: string } | IssuedCertificate;

export interface GatewayArgs {
  namespace: string;
  /** GatewayClass, whose controller the cluster has. */
  class: string;
  /** The names below it are those of the services. */
  domain: string;
  /** All host names that clients use. */
  hosts: string[];
  certificate: CertificateSource;
  /** Policies that attach to the Gateway, by resource name. Default: none. */
  policies?: Record<string, KubeObject>;
  /** Applied to the Gateway, its redirect HTTPRoute, its Certificate and its policies. */
  patches?: Patch[];
}

const api = "gateway.networking.k8s.io/v1";

/** The way into the cloud, by Gateway API: https://gateway-api.sigs.k8s.io */
export class Gateway extends pulumi.ComponentResource {
  readonly reference: GatewayReference;
  /** What the host names are to lead to in the DNS. */
  readonly addresses: pulumi.Output<string[]>;

  constructor(name: string, args: GatewayArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:Gateway", name, {}, opts);
    const { namespace, certificate } = args;
    this.reference = { name, namespace, listener: "https" };
    const secretName = "secret" in certificate ? certificate.secret : `${name}-certificate`;
    const objects = patched(
      {
        [name]: gatewayObject(name, args, secretName),
        [`${name}-redirect`]: redirect(name, args),
        ...("issuer" in certificate
          ? { [secretName]: certificateObject(secretName, args, certificate) }
          : {}),
        ...args.policies,
      },
      args.patches,
    );
    const { [name]: main, ...others } = objects;
    if (!main)
      throw new UserError(`A patch deletes the Gateway ${namespace}/${name}`, {
        remedy:
          "remove the patch; to use an existing Gateway, set its name and namespace in genestack:gateway",
      });
    const gateway = registerObject(name, main, { parent: this });
    for (const [resource, object] of Object.entries(others))
      registerObject(resource, object, {
        parent: this,
        dependsOn: object.kind === "HTTPRoute" ? gateway : [],
      });
    this.addresses = addressesOf(gateway);
    this.registerOutputs({ addresses: this.addresses });
  }
}

/** The objects after the patches, by resource name, without those that a patch deletes. */
function patched(objects: Record<string, KubeObject>, patches?: Patch[]): Record<string, KubeObject> {
  const results = applyPatches(Object.values(objects), patches);
  return Object.fromEntries(
    Object.entries(objects).flatMap(([resource, { kind, metadata }]) =>
      results
        .filter((result) => result.kind === kind && result.metadata.name === metadata.name)
        .map((result) => [resource, result]),
    ),
  );
}

const metadata = (name: string, namespace: string, annotations?: Record<string, string>) => ({
  ...{ name, namespace, labels: labelsOf("gateway", name, "gateway") },
  ...(annotations ? { annotations } : {}),
});

const gatewayObject = (name: string, { namespace, domain, ...args }: GatewayArgs, certificate: string) => ({
  apiVersion: api,
  kind: "Gateway",
  // Not for its certificate: an authority that asks for a page under the host names cannot give one before they lead here.
  metadata: metadata(name, namespace, { "pulumi.com/waitFor": "jsonpath={.status.addresses}" }),
  spec: {
    gatewayClassName: args.class,
    listeners: [
      { name: "http", protocol: "HTTP", port: 80, hostname: `*.${domain}` },
      {
        ...{ name: "https", protocol: "HTTPS", port: 443, hostname: `*.${domain}` },
        tls: { mode: "Terminate", certificateRefs: [{ kind: "Secret", name: certificate }] },
      },
    ],
  },
});

/** Who comes without encryption is told to come with it. */
const redirect = (name: string, { namespace, domain }: GatewayArgs) => ({
  apiVersion: api,
  kind: "HTTPRoute",
  metadata: metadata(`${name}-redirect`, namespace),
  spec: {
    parentRefs: [{ name, sectionName: "http" }],
    hostnames: [`*.${domain}`],
    rules: [
      { filters: [{ type: "RequestRedirect", requestRedirect: { scheme: "https", statusCode: 301 } }] },
    ],
  },
});

/** https://cert-manager.io/docs/usage/certificate/ */
const certificateObject = (
  name: string,
  { namespace, hosts }: GatewayArgs,
  { issuer, kind, isPrompt = false }: IssuedCertificate,
) => ({
  apiVersion: "cert-manager.io/v1",
  kind: "Certificate",
  metadata: metadata(
    name,
    namespace,
    isPrompt ? { "pulumi.com/waitFor": "condition=Ready" } : { "pulumi.com/skipAwait": "true" },
  ),
  spec: {
    secretName: name,
    dnsNames: hosts,
    issuerRef: { group: "cert-manager.io", kind, name: issuer },
    privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
  },
});

const addressesOf = ({ status }: KubernetesResource): pulumi.Output<string[]> =>
  status.apply((found?: { addresses?: { value: string }[] }) =>
    (found?.addresses ?? []).map(({ value }) => value),
  );
