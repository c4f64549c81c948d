import type { ServiceDescription, Workload } from "../../service/description";
import type { DesignateSurroundings } from "./index";

/** The zone that names all others of a pool, by which its servers know what they answer for (RFC 9432). */
const catalogZone = (pool?: string) => (pool ? `${pool}.pools.invalid.` : "catalog.invalid.");

/** Without a name it is the default pool. */
const workloadOf = (pool?: string) => (pool ? `pool-${pool}` : "nameserver");

/** Servers of further pools sign what they ask: Designate tells by the key whose zones they mean. */
export const poolKey = (pool: string) => ({ secret: `designate-${workloadOf(pool)}`, key: "password" });

/** The servers of all pools, and the keys of those that have one. */
export function poolServers(args: DesignateSurroundings): Pick<ServiceDescription, "workloads" | "secrets"> {
  const further = Object.keys(args.pools ?? {});
  return {
    workloads: Object.fromEntries(
      [undefined, ...further].map((pool) => [workloadOf(pool), nameServer(args, pool)]),
    ),
    secrets: Object.fromEntries(further.map((pool) => [workloadOf(pool), "password"])),
  };
}

/** Of their volumes, which hold the zones as text. */
const size = "1Gi";

/**
 * BIND, which fetches from Designate what it answers for, and keeps it: it goes on without Designate. Each server has an
 * address of its own, at which it is told of changes.
 */
const nameServer = ({ bindImage, retain, storageClass }: DesignateSurroundings, pool?: string): Workload => ({
  kind: "StatefulSet",
  scales: "by hand",
  image: bindImage,
  accounts: false,
  command: () => [
    "sh",
    "/programs/name-server.sh",
    "/var/lib/designate",
    "designate-mdns",
    catalogZone(pool),
  ],
  env: pool ? [{ name: "KEY", ...poolKey(pool) }] : [],
  port: 53,
  datagrams: true,
  http: false,
  ownAddresses: true,
  public: true,
  files: [],
  volumes: { zones: { path: "/var/lib/designate", perPod: { size, storageClass, retain } } },
  // Where nobody answers, BIND waits for a while before it asks again.
  dependsOn: ["Deployment/mdns"],
});

/** What Designate is to know of them: https://docs.openstack.org/designate/latest/admin/pools.html */
export function poolFile({ namespace, replicas, ...args }: DesignateSurroundings, name?: string): string {
  const { nameServers } = name ? args.pools![name]! : args;
  const servers = Array.from({ length: replicas.min }, (_, number) => ({
    host: `designate-${workloadOf(name)}-${number}.${namespace}.svc`,
    port: 53,
  }));
  const pool = {
    name: name ?? "default",
    // [service:central] default_pool_id, which comes with the tables.
    id: name ? undefined : "794ccc2c-d751-44fe-b57f-8894c9f5c842",
    description: "DNS servers of the stack",
    attributes: { pool: name ?? "default" },
    ns_records: nameServers.map((name, index) => ({
      hostname: `${name.replace(/\.$/, "")}.`,
      priority: index + 1,
    })),
    nameservers: servers,
    // Of a backend only the address is used where a catalog names the zones.
    targets: servers.map((options) => ({ type: "bind9", masters: [], options })),
    also_notifies: [],
    catalog_zone: { catalog_zone_fqdn: catalogZone(name), catalog_zone_refresh: 60 },
  };
  return `${JSON.stringify(pool, undefined, 2)}\n`;
}
