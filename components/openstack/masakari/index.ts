import type * as pulumi from "@pulumi/pulumi";
import { type Checked, type Config, config } from "../../../releases/catalogue/types";
import { environmentName } from "../../service/configuration";
import { consumer, type ServiceDescription, wsgi } from "../../service/description";
import type { InstallContext } from "../../service/install-context";
import { besidePipelines } from "../../service/pipelines";
import { environment, isRecent, pythonCommand } from "../../service/program";
import { type IdentityService, OpenStackService, type OpenStackServiceArgs } from "../../service/service";
import { serviceDomain, serviceProject } from "../../service/shared-config";
import { computeOf } from "../nova/settings";
import { endpoints, type MasakariSpec, monitorsImageOf } from "./definition";
import { instanceMonitor, type InstanceMonitorArgs } from "./instance-monitor";

/** `Given` is inferred: the configuration as it is written. */
export interface MasakariArgs<Given = object> extends OpenStackServiceArgs<Checked<"masakari", Given>> {
  keystone: IdentityService;
  /** Watches the servers of compute nodes with libvirt. Default: only whole nodes are watched. */
  monitor?: InstanceMonitorArgs;
  /**
   * How a lost node is known to be powered off. `taint`: it has the taint node.kubernetes.io/out-of-service. `external`: the
   * site fences every node within a minute of its loss. Default: taint.
   */
  fencing?: "taint" | "external";
}

/** Masakari: starts the servers of a lost compute node on others. https://docs.openstack.org/masakari/latest/ */
export class Masakari<const Given = object> extends OpenStackService {
  constructor(name: string, args: MasakariArgs<Given>, opts?: pulumi.ComponentResourceOptions) {
    super("Masakari", name, masakari(args), args, opts);
  }

  static install({ args, opts, get, ...spec }: InstallContext<MasakariSpec>): Masakari {
    const image = monitorsImageOf(spec);
    const monitor = image === undefined ? undefined : { image, nodes: computeOf(spec).nodes };
    const { fencing } = spec.settings.masakari;
    return new Masakari(
      "masakari",
      { ...args("masakari"), monitor, fencing, after: get("nova").ready },
      opts,
    );
  }
}

const file = "masakari.conf";

const launcher = pythonCommand("masakari_engine.py");

/** How long a stopping engine may finish its recoveries. It evacuates three instances at a time, each within 90 s. */
const recoverySeconds = 1800;

export function masakari({
  region,
  keystone,
  monitor,
  fencing = "taint",
  release = "",
  purgeAfterDays = 30,
}: Pick<MasakariArgs, "region" | "monitor" | "fencing" | "purgeAfterDays"> & {
  keystone: Pick<IdentityService, "internalUrl">;
  release?: string;
}) {
  // It logs in to Nova by options of its own.
  const env = [
    {
      name: environmentName("DEFAULT", "os_privileged_user_password"),
      secret: "masakari-keystone",
      key: "password",
    },
  ];
  const pipelines = besidePipelines("masakari");
  const instances = monitor && instanceMonitor(monitor, region, keystone);
  return {
    ...instances,
    name: "masakari",
    catalog: [{ type: endpoints.api.type, name: "masakari", workload: "api", path: "/v1/%(project_id)s" }],
    databases: { masakari: "database" },
    messaging: true,
    workloads: {
      api: {
        ...wsgi("masakari.cmd.api:initialize_application", { port: endpoints.api.port, health: "/" }),
        ...pipelines,
        env: [...env, ...pipelines.env],
      },
      engine: consumer([...launcher, `${environment}/bin/masakari-engine`], {
        env,
        shutdownSeconds: recoverySeconds,
      }),
      // Masakari's own, which asks Kubernetes, came with 2025.2.
      hostmonitor: {
        command: () => pythonCommand("lost_nodes.py", `/etc/masakari/${file}`, region, fencing),
        // One of them may be on the node that is lost.
        scales: "by hand",
        clusterRules: [{ apiGroups: [""], resources: ["nodes"], verbs: ["list"] }],
        databases: [],
        checks: { ready: isRecent("/tmp/watched"), alive: isRecent("/tmp/tried") },
        dependsOn: ["Deployment/api"],
      },
      ...instances?.workloads,
    },
    checksUpgrades: true,
    migrations: { "db-sync": [`${environment}/bin/masakari-manage`, "db", "sync"] },
    jobOptions: {},
    cronJobs: {
      "db-purge": {
        schedule: "10 2 * * *",
        command: [`${environment}/bin/masakari-manage`, "db", "purge", `--age_in_days=${purgeAfterDays}`],
      },
    },
    calls: ["nova"],
    config: config("masakari", {
      [file]: {
        DEFAULT: {
          nova_catalog_admin_info: "compute:nova:internalURL",
          os_region_name: region,
          os_privileged_user_name: "masakari",
          os_privileged_user_tenant: serviceProject,
          os_privileged_user_auth_url: `${keystone.internalUrl}/v3`,
          os_user_domain_name: serviceDomain,
          os_project_domain_name: serviceDomain,
          // Seconds until Nova sees that a node is down: it does before the monitor says so.
          wait_period_after_service_update: 5,
          // Until the recovery of a killed engine expires, by default after a day, no host of its segment can be changed.
          notifications_expired_interval: 2 * recoverySeconds,
        },
        // Required since 2026.1. Empty, it stores no progress details of recoveries, like the earlier default.
        ...(release < "2026.1" ? {} : { taskflow: { connection: "" } }),
      },
      ...instances?.config,
    }),
  } satisfies ServiceDescription<Config<"masakari">>;
}
