import * as pulumi from "@pulumi/pulumi";
import type { Images } from "../../releases/images";
import { HelmChart, type Patch, registerObject } from "../chart";
import type { Database, InternalAuthority, Queue, Storage } from "../infrastructure";
import { ownChart } from "../infrastructure/charts";
import { columnGrant } from "../infrastructure/database-account";
import { growVolumes } from "../infrastructure/grow-volumes";
import { patched } from "../infrastructure/register";
import type { Neutron, OpenStackService } from "../openstack";
import { withProgramFolders } from "../service/program-folders";
import { accessObjects } from "./access";
import { alertRules } from "./alerts";
import { dashboardFiles } from "./dashboards";
import { exporterValues } from "./exporters";
import { grafanaDashboards } from "./grafana";
import { readableColumns } from "./openstack-exporter";
import { alertmanager, prometheus, prometheusPods } from "./servers";
import { scrapeTargets } from "./targets";
import { kubeletAccess, volumeMonitor } from "./volumes";

export interface MonitoringArgs {
  /** Of Prometheus and Alertmanager; an operator must watch it. Exporters run beside the database. */
  namespace: string;
  /** Where the operators and the gateway's proxies run. */
  operatorNamespace: string;
  images: Pick<
    Images,
    "prometheus" | "alertmanager" | "blackboxExporter" | "mysqldExporter" | "kubeStateMetrics"
  >;
  database: Database;
  queue: Queue;
  services: OpenStackService[];
  /** Whose OVN is watched. Default: none. */
  neutron?: Neutron;
  /** Vouches for services that speak TLS. */
  internalTls?: InternalAuthority;
  /** Of Prometheus, Alertmanager and each exporter. */
  replicas: number;
  /** How long metrics are kept, as far as they fit: `15d`. */
  retention: string;
  /** Volume of each Prometheus. */
  storage: Storage;
  /** The page whose sections alerts link to. Default: docs/recover/troubleshooting.md. */
  runbookUrl?: string;
  /** Where the Grafana runs that may query Prometheus. Default: none may. */
  grafanaNamespace?: string;
  /** Applied to the objects of the exporters. */
  exporterPatches?: Patch[];
  /** Applied to all other objects: Prometheus, Alertmanager, the PrometheusRule. */
  patches?: Patch[];
}

/** Metrics, alerts and dashboards of a cloud. It changes nothing of what it watches. */
export class Monitoring extends pulumi.ComponentResource {
  constructor(name: string, args: MonitoringArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:monitoring:Monitoring", name, {}, opts);
    const exporters = this.createExporters(name, args);
    const objects = patched(
      name,
      [
        prometheus(args),
        alertmanager(args),
        alertRules(args),
        dashboardFiles(args),
        ...grafanaDashboards(args),
        ...scrapeTargets(args),
        volumeMonitor(args),
        ...kubeletAccess(args),
        ...accessObjects(args),
      ],
      args.patches,
    );
    const resources = objects.map((object) => {
      const { kind, metadata } = object;
      // Otherwise a service that is being installed would be reported as down.
      const dependsOn = kind === "Probe" || kind === "PrometheusRule" ? exporters.ready : [];
      return registerObject(`${name}-${kind.toLowerCase()}-${metadata.name}`, object, {
        parent: this,
        dependsOn,
      });
    });
    // The operator does not grow volumes that exist.
    growVolumes(prometheusPods(args), args, { parent: this, dependsOn: resources[0] });
    this.registerOutputs({});
  }

  private createExporters(name: string, args: MonitoringArgs): HelmChart {
    // Status and variables of a server take no privilege.
    const account = args.database.account("monitoring", [], { parent: this });
    const services = pulumi.all(args.services.map(({ ready }) => ready));
    const tablesExist = services.apply((ready) => [...account.ready, ...ready.flat()]);
    const grants = Object.entries(readableColumns(args)).map(([table, columns]) =>
      registerObject(`${name}-grant-${table}`, columnGrant(args.database, account.user, table, columns), {
        parent: this,
        dependsOn: tablesExist,
      }),
    );
    return new HelmChart(
      `${name}-exporters`,
      {
        chart: ownChart("openstack-service"),
        releaseName: "exporters",
        namespace: args.database.namespace,
        values: withProgramFolders(exporterValues(args, account)),
        patches: args.exporterPatches,
        secretVersions: { [account.secretName]: account.version },
      },
      { parent: this, dependsOn: tablesExist.apply((ready) => [...ready, ...grants]) },
    );
  }
}
