import type { Policies } from "../../releases/catalogue/policies";
import type { GatewayReference } from "../infrastructure/gateway";
import type { Configuration } from "./configuration";
import type { GatewayCa } from "./gateway-ca";
import type { ResourceValues } from "./values";

/** All that a service's objects depend on beside its description, as plain values. */
export interface Surroundings {
  namespace: string;
  /** OpenStack release. */
  release: string;
  image: string;
  /** HAProxy, in which requests wait for APIs. Default: they wait in the APIs themselves. */
  proxyImage?: string;
  region: string;
  /** URL for clients, without path. */
  publicUrl: string;
  nodePort?: number;
  /** What leads to it under the host of `publicUrl`. Default: something that others take care of. */
  gateway?: GatewayReference;
  /** The same of workloads other than the one that the catalogue names first. */
  exposed?: Record<string, Exposure>;
  replicas: { min: number; max: number };
  /** Worker processes of each API pod. */
  workers: number;
  /** Of every volume that keeps data. */
  volumes?: { storageClass?: string; retain?: boolean };
  resources?: ResourceValues;
  /** What a container asks for whose service's settings say nothing else. Default: 200m, 256Mi. */
  requests?: { cpu: string; memory: string };
  /** Percent of the requested CPU above which there are more pods. Default: 80. */
  autoscaleAt?: number;
  /** Settings of the user, over all defaults. */
  config: Configuration;
  /** The same for what the catalogue does not know, over `config`. */
  unchecked?: Configuration;
  /** Who may do what, over the service's own rules. */
  policies?: Policies;
  audit?: boolean;
  logFormat?: "text" | "json";
  /** Name of the last restore of its databases. */
  restore?: string;
  /** Nothing for a service without databases. */
  database?: Account & { readerPort?: number };
  /** `notifications`: the vhost that takes them, where one does. */
  queue?: Account & { vhost: string; notifications?: string };
  /** `nodeServers`: the same memcached pods through the proxy on each node. Default: `servers`. */
  cache: { servers: string[]; nodeServers?: string[] };
  /** TLS with the cloud's other servers. Default: none. */
  internalTls?: {
    /** Secret with the certificate of the service's own Services. */
    certificate: string;
    /** Secrets whose `ca.crt` vouches for other services and the queue, and for the database. */
    trust: { services: string; database: string };
    /** Name of the ClusterIssuer. */
    issuer?: string;
  };
  gatewayCa?: GatewayCa;
  /** Nothing for Keystone itself. */
  keystone?: {
    internalUrl: string;
    publicUrl: string;
    /** Secret with the administrator's password. */
    adminSecret: string;
    /** Secret with the password of the service's own user. */
    accountSecret: string;
  };
}

/** Where clients find a workload. */
export interface Exposure {
  /** Without path. */
  publicUrl: string;
  nodePort?: number;
  gateway?: GatewayReference;
}

/** How to log in somewhere: the password lies in a Secret. */
export interface Account {
  host: string;
  port: number;
  user: string;
  secretName: string;
  passwordKey: string;
}
