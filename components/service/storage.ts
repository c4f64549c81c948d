import { z } from "zod";
import { objectName } from "../chart/name-settings";
import type { Claim, Egress, Pod, ServiceDescription, Workload } from "./description";
import { manyFiles } from "./program";

/* Storage that several services use, as settings name it, and what their pods need for it. Credentials are Secrets that
   the operator makes in the namespace of the services. */

/** What storage adds to the pods that use it. */
export interface Access extends Pick<Pod, "env" | "volumes" | "host" | "privileges"> {
  /** Further files of the service. */
  texts?: Record<string, string>;
  claims?: Record<string, Claim>;
  egress?: ServiceDescription["egress"];
  nodes?: Workload["nodes"];
}

/** What backends and stores are called, as are their groups of options. */
const storageName = z
  .string()
  .regex(
    /^[a-z][a-z0-9-]{0,24}[a-z0-9]$/,
    "2 to 26 lowercase letters, digits and dashes, starting with a letter, such as rbd or nfs-slow",
  );

/** @param groups those that the service's own options would replace */
export const storageNameExcept = (...groups: string[]): z.ZodString =>
  storageName.refine(
    (name) => !groups.includes(name),
    `other than ${groups.join(" or ")}: the service's configuration file has such a section`,
  );

export const cephPool = z.strictObject({
  pool: z.string().min(1),
  /** Of Ceph, without `client.`. */
  user: z.string().regex(/^[A-Za-z0-9_.-]+$/, "a Ceph user such as cinder, without the prefix client."),
  /** Secret with the user's keyring under the key `keyring`. */
  secret: objectName,
  /** Addresses of the monitors, such as 10.0.0.1 or v2:10.0.0.1:3300. */
  monitors: z.array(z.string().refine((text) => /^.+$/.test(text), "one line, such as 10.0.0.1")).min(1),
});
export type CephPool = z.output<typeof cephPool>;

/** Monitors, the older protocol's included, and the servers of the disks. */
export const cephPorts: Egress[] = [3300, 6789, [6800, 7568]];

/** Access to Ceph, and the path of its configuration, for a service and a name that is one of its own. */
export function ceph(service: string, name: string, { user, secret, monitors }: CephPool) {
  const file = `${name}.ceph`;
  const keyring = `/etc/ceph-${name}`;
  return {
    file: `/etc/${service}/${file}`,
    keyring: `${keyring}/keyring`,
    access: {
      texts: {
        [file]: `[global]\nmon_host = ${monitors.join(",")}\n[client.${user}]\nkeyring = ${keyring}/keyring\n`,
      },
      volumes: { [`ceph-${name}`]: { path: keyring, secret } },
      egress: cephPorts,
    } satisfies Access,
  };
}

/** A workload that transfers RBD images. Each transfer has a socket to every OSD that it touches. */
export const rbdClient = (workload: Workload): Workload => ({
  ...workload,
  command: (...args) => [...manyFiles, ...workload.command(...args)],
});

export const s3Bucket = z.strictObject({
  /** Such as https://s3.example.org. */
  endpoint: z
    .url({ protocol: /^https?$/, error: "an http or https URL such as https://s3.example.org", abort: true })
    // It is written to a ConfigMap.
    .refine((url) => !/^\w+:\/\/[^/]*@/.test(url), "a URL without credentials; store them in the Secret"),
  /** As botocore accepts it: a name, or the ARN of an access point. */
  bucket: z
    .string()
    .refine((name) => /^([\w.-]{1,255}|arn:\S+)$/.test(name), "a bucket's name, without s3:// or a path"),
  /** Secret with the keys `accessKey` and `secretKey`. */
  secret: objectName,
});
export type S3Bucket = z.output<typeof s3Bucket>;

/** The TCP port of an object store's URL. */
export function endpointPort(endpoint: string): number {
  const { protocol, port } = new URL(endpoint);
  return Number(port || (protocol === "http:" ? 80 : 443));
}

/** Access to an object store, given the variables for its two keys. */
export function s3(
  { endpoint, secret }: S3Bucket,
  variables: { accessKey: string; secretKey: string },
): Access {
  return {
    env: Object.entries(variables).map(([key, name]) => ({ name, secret, key })),
    egress: [endpointPort(endpoint)],
  };
}

/** All that several kinds of storage add together, but for where their pods run. */
export const together = (all: Access[]): Access =>
  all.reduce<Access>(
    (sum, one) => ({
      env: distinct([...(sum.env ?? []), ...(one.env ?? [])]),
      volumes: { ...sum.volumes, ...one.volumes },
      texts: { ...sum.texts, ...one.texts },
      claims: { ...sum.claims, ...one.claims },
      host: { ...sum.host, ...one.host },
      privileges: { ...sum.privileges, ...one.privileges },
      egress: distinct([...(sum.egress ?? []), ...(one.egress ?? [])]),
    }),
    {},
  );

function distinct<Item>(items: Item[]): Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

/** Egress to RADOS Gateway. Policies see the pod's port, and Rook's gateway pods listen on 8080 behind their Service. */
export function objectStorageEgress(url: string | undefined): Egress[] {
  if (url === undefined) return [];
  const port = endpointPort(url);
  const [, namespace] = /^[^.]+\.([^.]+)\.svc(\.|$)/.exec(new URL(url).hostname) ?? [];
  return namespace ? [port, { port: 8080, namespace }] : [port];
}
