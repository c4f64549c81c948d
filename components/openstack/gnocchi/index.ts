import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { sharedVolume } from "../../service/cloud-spec";
import { type Claim, type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { connectedTo } from "../../service/pod-values";
import { environment, programs, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { locksInDatabase } from "../../service/shared-config";
import { endpoints, type GnocchiSpec } from "./definition";
import { policies } from "./policies";
import { type MeasureStore, storeOf } from "./stores";

/** `Given` is inferred: the configuration as it is written. */
export interface GnocchiArgs<Given = object> extends OpenStackServiceArgs<Checked<"gnocchi", Given>> {
  keystone: IdentityService;
  /**
   * The volume of a store of type `file`. With `ReadWriteOnce` all pods run on one node; to run on several they need
   * `ReadWriteMany`, or another store.
   */
  storage: Claim;
  /** What holds the measures. Default: one of type `file`. */
  store?: MeasureStore;
}

/** Gnocchi: measures over time. https://gnocchi.osci.io */
export class Gnocchi<const Given = object> extends OpenStackService {
  constructor(name: string, args: GnocchiArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Gnocchi", name, gnocchi(args), args, opts);
  }

  static install({ settings, footprint, args, opts }: InstallContext<GnocchiSpec>): Gnocchi {
    const { store, storage } = settings.gnocchi;
    return new Gnocchi(
      "gnocchi",
      { ...args("gnocchi"), store, storage: sharedVolume(footprint, storage) },
      opts,
    );
  }
}

/** What the description depends on. */
export type GnocchiSurroundings = Pick<
  GnocchiArgs,
  "release" | "storage" | "store" | "workers" | "purgeAfterDays"
> & {
  database: { host: string; port: number };
  internalTls?: object;
};

const upgrade = `${environment}/bin/gnocchi-upgrade`;

export function gnocchi(args: GnocchiSurroundings) {
  const { storage, store = { type: "file" }, workers = 1, database, purgeAfterDays = 400 } = args;
  const { options, access } = storeOf(store, storage);
  const { claims, egress, texts, volumes } = access;
  const upgradeStore = store.type === "s3" ? pythonCommand("gnocchi_upgrade.py") : [upgrade];
  const storing = {
    volumes,
    env: [
      ...(access.env ?? []),
      // For the metrics whose new measures are being worked on.
      locksInDatabase("gnocchi", args, ["DEFAULT", "coordination_url"]),
    ],
  };
  return {
    name: "gnocchi",
    catalog: [{ type: endpoints.api.type, name: "gnocchi", workload: "api" }],
    needsAdmin: false,
    databases: { gnocchi: { group: "indexer", option: "url", dialect: "mysql+pymysql", pool: "database" } },
    without: ["oslo.log"],
    workloads: {
      api: {
        ...wsgi("gnocchi_api:application=", { port: endpoints.api.port, health: "/healthcheck" }),
        ...storing,
        volumes: { ...volumes, programs: programs("gnocchi_api.py") },
      },
      // Works on what has come in.
      metricd: {
        command: () => [`${environment}/bin/gnocchi-metricd`],
        checks: connectedTo(database.host, database.port),
        ...storing,
      },
    },
    ...{ claims, egress, texts },
    migrations: { "db-sync": [upgrade, "--skip-storage", "--skip-incoming"] },
    jobOptions: { "db-sync": ["archive_policy"], "store-upgrade": ["storage", "incoming"] },
    jobs: {
      "store-upgrade": {
        command: [...upgradeStore, "--skip-index", "--skip-archive-policies-creation"],
        // botocore reads REQUESTS_CA_BUNDLE too.
        trustsPublicCas: store.type === "s3",
        ...storing,
      },
    },
    cronJobs: {
      "db-purge": { schedule: "30 2 * * *", command: pythonCommand("gnocchi_purge.py", `${purgeAfterDays}`) },
    },
    policies: policies(args.release),
    config: config("gnocchi", {
      "gnocchi.conf": {
        DEFAULT: { parallel_operations: 1 },
        api: { auth_mode: "keystone", enable_proxy_headers_parsing: true },
        metricd: { workers },
        storage: options,
      },
    }),
  } satisfies ServiceDescription<Config<"gnocchi">>;
}
