import * as pulumi from "@pulumi/pulumi";
import { podNames } from "../chart/stateful-set";
import { DatabaseAccount } from "./database-account";
import { DatabaseProxy } from "./database-proxy";
import {
  checkDatabase,
  type DatabaseArgs,
  databaseObjects,
  databasePatches,
  mariadbPort,
  maxConnectionsOf,
  podLabels,
  rootSecretOf,
} from "./mariadb";
import { registerPatched } from "./register";

export type { DatabaseArgs } from "./mariadb";

/** MariaDB by mariadb-operator: one server, or several in a Galera cluster with automatic failover. */
export class Database extends pulumi.ComponentResource {
  /** Name of the MariaDB object. */
  readonly name: string;
  readonly namespace: string;
  /** Address under which clients reach the server that takes writes. */
  readonly host: string;
  readonly port = mariadbPort;
  /** Labels of the pods behind `host`: the proxies if there are any, otherwise the MariaDB nodes. */
  readonly endpointLabels: Record<string, string>;
  /** Address and port of each server. */
  readonly servers: string[];
  /** Secret whose `ca.crt` vouches for the servers; the operator makes it. */
  readonly trust: string;
  /** Secret with the password of `root`. */
  readonly rootSecret: string;
  /** Connections that a server accepts. */
  readonly maxConnections: number;
  /** Ready when the servers are. */
  readonly server: pulumi.Resource;
  /** The way to several servers. */
  readonly proxy?: DatabaseProxy;
  /** Whether databases outlive their declaration. */
  readonly retain: boolean;
  /** Whether the servers keep a log of what changes. */
  readonly log: boolean;

  constructor(name: string, args: DatabaseArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:Database", name, {}, opts);
    checkDatabase(name, args);
    this.name = name;
    this.namespace = args.namespace;
    this.retain = args.retain ?? true;
    this.log = args.log ?? false;
    this.trust = `${name}-ca-bundle`;
    this.rootSecret = rootSecretOf(name);
    const { resource, object } = registerPatched(name, databaseObjects(name, args), databasePatches(args), {
      parent: this,
    });
    this.server = resource;
    this.maxConnections = maxConnectionsOf(object);
    const { namespace, priorityClassName, proxy } = args;
    const primary = args.replicas > 1 ? `${name}-primary` : name;
    if (args.replicas > 1 && proxy)
      this.proxy = new DatabaseProxy(
        `${name}-proxy`,
        {
          ...proxy,
          namespace,
          priorityClassName,
          primary,
          secondary: `${name}-secondary`,
          servers: podNames(name, args.replicas),
        },
        { parent: this, dependsOn: resource },
      );
    this.host = this.proxy?.host ?? `${primary}.${namespace}.svc`;
    this.endpointLabels = this.proxy ? { "app.kubernetes.io/instance": `${name}-proxy` } : podLabels(name);
    this.servers = podNames(name, args.replicas).map(
      (pod) => `${pod}.${name}-internal.${namespace}.svc:${this.port}`,
    );
    this.registerOutputs({ host: this.host, port: this.port });
  }

  /**
   * A user of this server with all rights on databases of its own, made with it. Whatever depends on the account
   * starts when server, databases, user and grants are ready.
   */
  account(user: string, databases: string[], opts?: pulumi.ComponentResourceOptions): DatabaseAccount {
    return new DatabaseAccount(
      `${this.name}-${user}`,
      { database: this, user, databases },
      { parent: this, ...opts },
    );
  }

  /** A user who may read all databases of this server, and change none. */
  reader(user: string, opts?: pulumi.ComponentResourceOptions): DatabaseAccount {
    return new DatabaseAccount(
      `${this.name}-${user}`,
      { database: this, user, databases: [], readsAll: true },
      { parent: this, ...opts },
    );
  }
}
