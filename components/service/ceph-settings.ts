import { createHash } from "node:crypto";
import { isIP } from "node:net";
import { z } from "zod";
import { objectName } from "../chart/name-settings";
import { patches } from "../chart/patch-settings";
import { hostName } from "./settings";
import { type CephPool, cephPool } from "./storage";

/** NetworkPolicies allow only the two standard ports. */
function isMonitor(text: string): boolean {
  const [, ipv6, host] = /^(?:v[12]:)?(?:\[(.+)\]|([^:]+))(?::(?:3300|6789))?$/.exec(text) ?? [];
  return ipv6 === undefined ? hostName.safeParse(host).success : isIP(ipv6) === 6;
}

const monitor = z
  .string()
  .refine(isMonitor, "one monitor, such as 10.0.0.1, mon.example.org:6789, v2:10.0.0.1:3300 or [fd00::1]");

const pool = (name: string, user: string) =>
  z.strictObject({
    enabled: z.boolean().default(true),
    pool: z
      .string()
      .regex(/^\w[\w.-]*$/, "a pool name of letters, digits, dots, dashes and underscores")
      .default(name),
    user: cephPool.shape.user
      .refine((user) => !user.startsWith("client."), "a Ceph user without the prefix client.")
      .default(user),
    secret: objectName.default(`ceph-${user}`),
  });

/** The defaults are the names in https://docs.ceph.com/en/reef/rbd/rbd-openstack/ */
const pools = {
  images: pool("images", "glance"),
  volumes: pool("volumes", "cinder"),
  backups: pool("backups", "cinder-backup"),
  instances: pool("vms", "cinder"),
};
export type PoolUse = keyof typeof pools;

const origin = z
  .string()
  .refine(
    (text) => /^https?:\/\/[\w.:[\]-]+\/?$/.test(text) && URL.canParse(text),
    "a URL without a path, such as https://objects.example.org",
  );

/** Schema of `genestack:ceph`. */
export const cephSettings = z
  .strictObject({
    monitors: z.array(monitor).min(1, "at least one monitor"),
    ...pools,
    objectStorage: z.strictObject({ url: origin, internalUrl: origin.optional(), patches }),
    patches,
  })
  .partial()
  .refine((ceph) => ceph.monitors !== undefined || !Object.keys(pools).some((use) => use in ceph), {
    path: ["monitors"],
    message: "set to use the pools",
  })
  .default({});
export type CephSettings = z.output<typeof cephSettings>;

/** Name of the image store, the volume backend and its volume type. */
export const cephStorageName = "ceph";

/** Undefined if the cloud does not use Ceph for this. */
export function poolFor(use: PoolUse, { ceph }: { ceph?: CephSettings }): CephPool | undefined {
  const { enabled, ...access } = ceph?.[use] ?? pools[use].parse({});
  return ceph?.monitors && enabled ? { ...access, monitors: ceph.monitors } : undefined;
}

/** UUID of the libvirt secret with a user's key. Volume attachments store it, so it must never change. */
export function secretUuidOf({ user }: CephPool): string {
  const hash = createHash("sha256").update(`genestack:client.${user}`).digest("hex");
  return hash.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, "$1-$2-4$3-8$4-$5");
}

/** The mistake, if a store or backend under `key` has the name that `genestack:ceph` needs. */
export function nameClash(
  use: PoolUse,
  settings: { ceph?: CephSettings },
  key: string,
  declared: object = {},
): string[] {
  if (!poolFor(use, settings) || !(cephStorageName in declared)) return [];
  return [
    `genestack:${key}.${cephStorageName}: genestack:ceph declares it too; remove it, or set genestack:ceph.${use}.enabled: false`,
  ];
}

/** The user with which RADOS Gateway validates tokens. scripts/deregister.py has this name too. */
export const objectStorageUser = "ceph-rgw";

/** Where pods reach RADOS Gateway, without a trailing slash. */
export function objectStorageOrigin({ ceph: { objectStorage } }: { ceph: CephSettings }): string | undefined {
  return objectStorage && new URL(objectStorage.internalUrl ?? objectStorage.url).origin;
}
