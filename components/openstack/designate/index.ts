import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import type { Backups } from "../../backup";
import { consumer, type Pod, type ServiceDescription, wsgi } from "../../service/description";
import { authorityFile } from "../../service/internal-tls";
import { besidePipelines } from "../../service/pipelines";
import { environment, programs, pythonCommand } from "../../service/program";
import { OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { greenPool, locksInDatabase } from "../../service/shared-config";
import { poolFile, poolKey, poolServers } from "./name-servers";
import { isIPv4 } from "node:net";
import { images } from "../../../releases/images";
import type { InstallContext } from "../../service/install-context";
import { type DesignateSpec, endpoints } from "./definition";
import { policies } from "./policies";

/** `Given` is inferred: the configuration as it is written. */
export interface DesignateArgs<Given = object> extends OpenStackServiceArgs<Checked<"designate", Given>> {
  /** Image of BIND 9.20, whose servers answer for the zones. */
  bindImage: string;
  /**
   * What the zones call their servers, in full: ns1.example.org. These names are to lead to the Service
   * `designate-nameserver-public`.
   */
  nameServers: [string, ...string[]];
  /**
   * Further pools by name, each with servers of its own behind the Service `designate-pool-<name>-public`. A zone chooses
   * one by its attribute `pool`.
   */
  pools?: Record<string, { nameServers: [string, ...string[]] }>;
}

/** Designate: zones and their records, with the servers that answer for them. https://docs.openstack.org/designate/latest/ */
export class Designate<const Given = object> extends OpenStackService {
  constructor(name: string, args: DesignateArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Designate", name, designate(args), args, opts);
  }

  static install({ settings, args, opts }: InstallContext<DesignateSpec>): Designate {
    const { domain, imageRegistry } = settings;
    const { pools, nameServers = [isIPv4(domain) ? "ns.openstack.internal" : `ns.${domain}`] } =
      settings.designate;
    const bindImage = images(imageRegistry).bind;
    return new Designate("designate", { ...args("designate"), bindImage, pools, nameServers }, opts);
  }
}

/** What the description depends on. */
export type DesignateSurroundings = Pick<
  DesignateArgs,
  | "purgeAfterDays"
  | "namespace"
  | "publicUrl"
  | "replicas"
  | "workers"
  | "bindImage"
  | "nameServers"
  | "pools"
  | "retain"
  | "storageClass"
> & {
  database: { host: string; port: number };
  internalTls?: object;
  backups?: Pick<Backups, "restoreOf">;
};

const file = "designate.conf";

const updatePool = (pool: string): Pod => ({
  command: pythonCommand("designate_database.py", `/etc/designate/pool-${pool}.json`),
  env: [{ name: "KEY", ...poolKey(pool) }],
  dependsOn: ["Job/db-sync"],
});

export function designate(args: DesignateSurroundings) {
  const { workers = 1, backups } = args;
  const isRestored = backups?.restoreOf("designate") !== undefined;
  const program = (name: string) => [`${environment}/bin/designate-${name}`];
  const servers = poolServers(args);
  const pools = Object.keys(args.pools ?? {});
  return {
    name: "designate",
    catalog: [{ type: endpoints.api.type, name: "designate", workload: "api" }],
    needsAdmin: false,
    databases: { designate: "database" },
    messaging: true,
    workloads: {
      api: {
        // designate-central does the work while it waits.
        ...wsgi("designate_api:init_application", {
          port: endpoints.api.port,
          threads: 2,
          health: "/healthcheck",
          volumes: { programs: programs("designate_api.py") },
        }),
        ...besidePipelines("designate"),
        databases: [],
        files: [file],
        dependsOn: ["StatefulSet/central"],
      },
      central: consumer(program("central"), {
        enforces: "all",
        files: [file],
        env: [
          ...greenPool("database"),
          // For a zone that is being changed.
          locksInDatabase("designate", args),
        ],
      }),
      // Tells the name servers what has changed, and asks them whether they have it. It knows them from its start on.
      worker: consumer(program("worker"), { env: greenPool("database") }),
      // Does what is due. Two would do it twice, without a store that says who there is.
      producer: {
        ...consumer(pythonCommand("designate_producer.py"), { env: greenPool("database"), files: [file] }),
        scales: false,
        // A call that nobody takes holds up its task for a minute.
        dependsOn: ["StatefulSet/central"],
      },
      // Gives the name servers the zones.
      mdns: {
        command: () => program("mdns"),
        port: 53,
        datagrams: true,
        http: false,
        clients: ["designate"],
        scales: "by hand",
        env: greenPool("database"),
        files: [file],
      },
      ...servers.workloads,
    },
    secrets: servers.secrets,
    texts: {
      "pool.json": poolFile(args),
      ...Object.fromEntries(pools.map((pool) => [`pool-${pool}.json`, poolFile(args, pool)])),
    },
    jobs: Object.fromEntries(pools.map((pool) => [`update-${pool}`, updatePool(pool)])),
    checksUpgrades: true,
    migrations: {
      "db-sync": pythonCommand(
        "designate_database.py",
        "/etc/designate/pool.json",
        ...(isRestored ? ["--restored"] : []),
      ),
    },
    jobOptions: {},
    // Neutron, for the reverse names of floating addresses.
    calls: ["neutron"],
    policies,
    config: config("designate", {
      [file]: {
        "network_api:neutron": { endpoint_type: "internalURL" },
        // Unless Designate reaches Keystone, it accepts any project ID when a zone is shared.
        ...(args.internalTls && { keystone: { cafile: authorityFile } }),
        // The legacy policies, which 2024.1 has by default, let any role in a project write.
        oslo_policy: { enforce_new_defaults: true },
        "service:api": { api_base_uri: args.publicUrl },
        "service:central": {
          workers,
          ...(pools.length > 0 ? { scheduler_filters: ["attribute", "in_doubt_default_pool"] } : {}),
        },
        "service:worker": {
          workers,
          // One that is away gets what it lacks when it comes back.
          threshold_percentage: 50,
          // Seconds until the servers are asked for the first time, and between one time and the next.
          poll_delay: 1,
          poll_retry_interval: 5,
        },
        "service:producer": { workers: 1 },
        ...(args.purgeAfterDays
          ? { "producer_task:zone_purge": { time_threshold: args.purgeAfterDays * 86_400 } }
          : {}),
        "service:mdns": { workers, listen: ["0.0.0.0:53"] },
      },
    }),
  } satisfies ServiceDescription<Config<"designate">>;
}
