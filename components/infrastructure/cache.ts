import * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../lib/error";
import { HelmChart, type Patch } from "../chart";
import { ownChart } from "./charts";
import { createCredentials, type Credentials } from "./credentials";
import { labelsOf } from "./labels";

/** What the servers need for TLS from node to node. */
export interface CacheTls {
  /** Image of HAProxy 3 for a proxy on each node, which speaks TLS for the clients. Omit it with `password`. */
  proxyImage?: string;
  /** Secret of type `kubernetes.io/tls` for the Service of the servers. They read it when they start. */
  certificate: string;
  /** Secret whose `ca.crt` vouches for it. */
  trust: string;
  /** Name of its issuer. A change restarts memcached and the proxies, which read the CA only when they start. */
  issuer?: string;
}

export interface CacheArgs {
  namespace: string;
  /** Image of memcached 1.6. */
  image: string;
  /** Servers, 1 or more. Each holds a part of the keys, none is a copy of another. */
  replicas: number;
  /** Memory for items, MiB per server. */
  memory: number;
  /**
   * Image of HAProxy 3 for a proxy on each node, through which host-network pods reach the cache. Default: that of `tls`,
   * or no proxy.
   */
  proxyImage?: string;
  /** Default: none is spoken. */
  tls?: CacheTls;
  /** Whether each client needs a NetworkPolicy of its own, as OpenStack services have. Default: the namespace is admitted. */
  restricted?: boolean;
  /**
   * Whether clients must log in with a generated password. Only Keystone, Horizon and restores can, and they speak TLS
   * themselves. Default: false.
   */
  password?: boolean;
  /** PriorityClass of the pods. Default: the cluster's. */
  priorityClassName?: string;
  /** Applied to the objects of charts/memcached. */
  patches?: Patch[];
}

/** What a client of a cache with a password needs. */
export interface CacheLogin {
  /** DNS name of the Service, which the certificate has. */
  service: string;
  /** Secret with the password. */
  secret: string;
  /** Secret with the CA. Default: no TLS. */
  trust?: string;
}

/** memcached servers, open to the pods of their namespace only. */
export class Cache extends pulumi.ComponentResource {
  /**
   * `host:port` of each server, or of what leads to it. Clients pick the server of a key themselves: behind one address, a
   * value would be looked for on another server than the one that holds it.
   */
  readonly servers: string[];
  /** The same in the same order for host-network pods: ports of the proxy on their node, if there is one. */
  readonly nodeServers: string[];
  readonly namespace: string;
  /** If it is `restricted`: the labels that a client's NetworkPolicy selects. They cover memcached and its proxies. */
  readonly endpointLabels?: Record<string, string>;
  /** If it has a password. */
  readonly login?: CacheLogin;
  /** The Secrets that its clients read, by name. */
  readonly secrets: Record<string, Credentials> = {};

  constructor(name: string, args: CacheArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:Cache", name, {}, opts);
    if (!Number.isInteger(args.replicas) || args.replicas < 1)
      throw new UserError(`Cache "${name}": replicas is ${args.replicas}`, { remedy: "set 1 or more" });
    if (args.tls && !args.tls.proxyImage && !args.password)
      throw new UserError(`Cache "${name}" has tls but no tls.proxyImage`, {
        why: "HAProxy speaks TLS for the clients of a cache without a password",
        remedy: "set tls.proxyImage",
      });
    const ordinals = Array.from({ length: args.replicas }, (_, ordinal) => ordinal);
    const direct = ordinals.map((ordinal) => `${name}-${ordinal}.${name}.${args.namespace}.svc:11211`);
    const proxied = ordinals.map((ordinal) => `${name}-proxy.${args.namespace}.svc:${11211 + ordinal}`);
    this.servers = args.tls?.proxyImage ? proxied : direct;
    this.nodeServers = args.tls?.proxyImage || args.proxyImage ? proxied : direct;
    this.namespace = args.namespace;
    if (args.restricted) this.endpointLabels = { "app.kubernetes.io/instance": name };
    const { issuer, ...tls } = args.tls ?? {};
    if (args.password) {
      const { namespace } = args;
      const secretName = `${name}-login`;
      const labels = labelsOf("memcached", name, "login");
      this.secrets[secretName] = createCredentials(
        secretName,
        { secretName, namespace, labels },
        { parent: this },
      );
      this.login = { service: `${name}.${namespace}.svc`, secret: secretName, trust: args.tls?.trust };
    }
    const passwords = Object.entries(this.secrets);
    new HelmChart(
      `${name}-chart`,
      {
        chart: ownChart("memcached"),
        releaseName: name,
        namespace: args.namespace,
        values: {
          ...{ image: args.image, replicas: args.replicas, memory: args.memory },
          priorityClassName: args.priorityClassName ?? "",
          ...(args.restricted ? { restricted: true } : {}),
          ...(args.proxyImage ? { proxyImage: args.proxyImage } : {}),
          ...(args.tls ? { tls } : {}),
          ...(this.login ? { passwordSecret: this.login.secret } : {}),
        },
        patches: args.patches,
        secretVersions: {
          ...(args.tls && issuer ? { [args.tls.certificate]: issuer, [args.tls.trust]: issuer } : {}),
          ...Object.fromEntries(passwords.map(([secret, { version }]) => [secret, version])),
        },
      },
      { parent: this, dependsOn: passwords.map(([, { secret }]) => secret) },
    );
    this.registerOutputs({ servers: this.servers });
  }
}
