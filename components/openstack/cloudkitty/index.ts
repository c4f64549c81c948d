import type * as pulumi from "@pulumi/pulumi";
import { UserError } from "../../../lib/error";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { renderYaml } from "../../service/configuration";
import { consumer, type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { environment, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { greenPool, locksInDatabase } from "../../service/shared-config";
import { granularities } from "../ceilometer/definitions";
import { type CloudkittySpec, endpoints } from "./definition";
import { policies } from "./policies";
import { metricsFile, namesVolumeTypeIds, type Prices, pricesFile } from "./prices";

/** `Given` is inferred: the configuration as it is written. */
export interface CloudkittyArgs<Given = object> extends OpenStackServiceArgs<Checked<"cloudkitty", Given>> {
  keystone: IdentityService;
  /** What things cost. Default: what is set by the API. */
  prices?: Prices;
}

/** Cloudkitty: what projects have to pay for what Gnocchi knows of them. https://docs.openstack.org/cloudkitty/latest/ */
export class Cloudkitty<const Given = object> extends OpenStackService {
  constructor(name: string, args: CloudkittyArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Cloudkitty", name, cloudkitty(args), args, opts);
  }

  static install({ settings, args, opts }: InstallContext<CloudkittySpec>): Cloudkitty {
    return new Cloudkitty("cloudkitty", { ...args("cloudkitty"), prices: settings.cloudkitty.prices }, opts);
  }
}

/** What the description depends on. */
export type CloudkittySurroundings = Pick<
  CloudkittyArgs,
  "release" | "region" | "workers" | "prices" | "config" | "purgeAfterDays"
> & {
  database: { host: string; port: number };
  internalTls?: object;
};

const file = "cloudkitty.conf";
const pipelinesFile = "api_paste.ini";
const metrics = "metrics.yml";

/** The package brings none. */
const pipelines = `[composite:cloudkitty+keystone]
use = egg:Paste#urlmap
/ = authenticated
/healthcheck = healthcheck

[pipeline:authenticated]
pipeline = http_proxy_to_wsgi request_id authtoken api

[app:api]
paste.app_factory = cloudkitty.api.app:app_factory

[app:healthcheck]
paste.app_factory = oslo_middleware:Healthcheck.app_factory

[filter:http_proxy_to_wsgi]
paste.filter_factory = oslo_middleware.http_proxy_to_wsgi:HTTPProxyToWSGI.factory
oslo_config_project = cloudkitty

[filter:request_id]
paste.filter_factory = oslo_middleware:RequestId.factory

[filter:authtoken]
paste.filter_factory = cloudkitty.api.middleware:AuthTokenMiddleware.factory
acl_public_routes = /, /v1
`;

/** Gnocchi has no other steps. */
function periodOf(given: CloudkittyArgs["config"]): number {
  const { period = 3600 } = given?.[file]?.collect ?? {};
  if (granularities.includes(period)) return period;
  throw new UserError(`cloudkitty: [collect] period is ${period}`, {
    why: "Gnocchi stores measures with a granularity of five minutes and of one hour",
    remedy: `set one of ${granularities.join(", ")}`,
  });
}

export function cloudkitty(args: CloudkittySurroundings) {
  // Ten years, because invoices are based on these records.
  const { region, workers = 1, prices, config: given, purgeAfterDays = 3660 } = args;
  const gnocchi = { region_name: region };
  return {
    name: "cloudkitty",
    catalog: [{ type: endpoints.api.type, name: "cloudkitty", workload: "api" }],
    databases: { cloudkitty: "database" },
    messaging: true,
    clients: ["collector_gnocchi", "fetcher_gnocchi"],
    workloads: {
      api: wsgi("cloudkitty.api.app:build_wsgi_app", {
        ...{ port: endpoints.api.port, health: "/healthcheck" },
        files: [file, pipelinesFile, metrics],
      }),
      processor: consumer(pythonCommand("cloudkitty_processor.py"), {
        files: [file, metrics],
        env: [
          ...greenPool("database"),
          // For a project whose hour is being rated.
          locksInDatabase("cloudkitty", args, ["orchestrator", "coordination_url"]),
        ],
      }),
    },
    migrations: {
      "db-sync": [`${environment}/bin/cloudkitty-dbsync`, "upgrade"],
      "storage-init": [`${environment}/bin/cloudkitty-storage-init`],
    },
    scriptTargets: { "rating_prices.py": ["keystone", "own"] },
    jobOptions: { "storage-init": ["storage"] },
    ...(prices
      ? {
          afterwards: {
            prices: {
              command: pythonCommand(
                "rating_prices.py",
                ...[`/etc/cloudkitty/${file}`, region, `/etc/cloudkitty/${pricesFile}`],
              ),
              databases: [],
              files: [file, pricesFile],
            },
          },
        }
      : {}),
    cronJobs: {
      "db-purge": {
        schedule: "40 2 * * *",
        command: pythonCommand("purge_rows.py", `${purgeAfterDays}`, "end", "rated_data_frames"),
      },
    },
    texts: {
      [pipelinesFile]: pipelines,
      [metrics]: renderYaml(metricsFile(periodOf(given))),
      ...(prices ? { [pricesFile]: JSON.stringify(prices) } : {}),
    },
    calls: namesVolumeTypeIds(prices) ? ["gnocchi", "cinder"] : ["gnocchi"],
    policies: policies(args.release),
    config: config("cloudkitty", {
      [file]: {
        // In the service's own database. The other kind of storage wants a database server that is no relational one.
        storage: { version: 1, backend: "sqlalchemy" },
        collect: { collector: "gnocchi", metrics_conf: `/etc/cloudkitty/${metrics}` },
        fetcher: { backend: "gnocchi" },
        collector_gnocchi: gnocchi,
        fetcher_gnocchi: gnocchi,
        orchestrator: { max_workers: workers, max_workers_reprocessing: 1 },
      },
    }),
  } satisfies ServiceDescription<Config<"cloudkitty">>;
}
