import * as pulumi from "@pulumi/pulumi";
import { registerObject } from "../chart";
import { createAuthority, years } from "./issuer";
import { labelsOf } from "./labels";

/** A certificate of a server, with its key. */
export interface ServerCertificate {
  /** Secret of type `kubernetes.io/tls` that holds them. */
  secret: string;
  /** What must be there before a pod can mount it. */
  ready: pulumi.Resource;
}

export interface InternalAuthorityArgs {
  /** Namespace of cert-manager, where it looks for what a ClusterIssuer refers to. */
  namespace: string;
  /** ClusterIssuer that is there. Default: one is made, with an authority of its own. */
  issuer?: string;
  /** Namespaces whose pods are to trust what it vouches for. */
  clients: string[];
  /** DNS domain of the cluster. Default: cluster.local. */
  clusterDomain?: string;
}

/** Vouches for the cloud's servers, by cert-manager: to each other, and to nobody outside. */
export class InternalAuthority extends pulumi.ComponentResource {
  /** Secret in the namespaces of clients whose `ca.crt` is the authority's certificate. */
  readonly trust: string;
  /** What must be ready before a client can start. */
  readonly ready: pulumi.Resource[];
  /** Name of the ClusterIssuer. */
  readonly issuer: string;
  private readonly clusterDomain: string;
  private readonly issuerReady: pulumi.Resource[];

  constructor(name: string, args: InternalAuthorityArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:InternalAuthority", name, {}, opts);
    const { namespace, issuer, clients } = args;
    this.issuer = issuer ?? name;
    this.clusterDomain = args.clusterDomain ?? "cluster.local";
    this.issuerReady =
      issuer === undefined ? [createAuthority(name, { kind: "ClusterIssuer", namespace }, this)] : [];
    this.trust = `${name}-client`;
    // cert-manager writes the authority's certificate into Secrets of certificates alone. That of the authority itself has
    // its key, which no client may read.
    this.ready = clients.map((namespace) =>
      this.register(`${this.trust}-${namespace}`, this.trust, namespace, {
        ...{ commonName: this.trust, usages: ["client auth"] },
      }),
    );
    this.registerOutputs({});
  }

  /**
   * Makes a certificate for Services of a namespace, and renews it in time.
   *
   * @param validYears for servers that read it only when they start. Default: 90 days, of which 60 have gone when it is
   * renewed
   */
  certificate(secret: string, namespace: string, services: string[], validYears?: number): ServerCertificate {
    const dnsNames = services.flatMap((service) =>
      ["svc", `svc.${this.clusterDomain}`].map((end) => `${service}.${namespace}.${end}`),
    );
    const whose = {
      dnsNames,
      usages: ["server auth"],
      ...(validYears ? { duration: years(validYears) } : {}),
    };
    return { secret, ready: this.register(secret, secret, namespace, whose) };
  }

  private register(name: string, secretName: string, namespace: string, whose: object): pulumi.Resource {
    const object = {
      apiVersion: "cert-manager.io/v1",
      kind: "Certificate",
      metadata: { name: secretName, namespace, labels: labelsOf("cert-manager", secretName, "certificate") },
      spec: {
        ...{ secretName, ...whose },
        issuerRef: { group: "cert-manager.io", kind: "ClusterIssuer", name: this.issuer },
        privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
      },
    };
    return registerObject(name, object, { parent: this, dependsOn: this.issuerReady });
  }
}
