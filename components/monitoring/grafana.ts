import type { KubeObject } from "../chart";
import { dashboards } from "./dashboards";
import type { MonitoringArgs } from "./monitoring";
import { metadataOf } from "./objects";

/** One ConfigMap for each dashboard, with the label that the sidecar of Grafana's chart looks for. */
export const grafanaDashboards = ({ namespace }: MonitoringArgs): KubeObject[] =>
  Object.entries(dashboards).map(([title, graphs]) => {
    const uid = `genestack-${title.toLowerCase()}`;
    const metadata = metadataOf(`grafana-${title.toLowerCase()}`, namespace);
    const dashboard = {
      uid,
      title: `Genestack: ${title}`,
      tags: ["openstack"],
      schemaVersion: 39,
      time: { from: "now-6h", to: "now" },
      templating: { list: [{ name: "datasource", type: "datasource", query: "prometheus" }] },
      panels: Object.entries(graphs).map(panel),
    };
    return {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { ...metadata, labels: { ...metadata.labels, grafana_dashboard: "1" } },
      data: { [`${uid}.json`]: JSON.stringify(dashboard) },
    };
  });

/** Two to a row of Grafana's 24 columns. */
const panel = ([title, expression]: [string, string], index: number): object => ({
  id: index + 1,
  type: "timeseries",
  title,
  datasource: { type: "prometheus", uid: "${datasource}" },
  gridPos: { w: 12, h: 8, x: 12 * (index % 2), y: 8 * Math.floor(index / 2) },
  targets: [
    { refId: "A", expr: expression.replaceAll("$window", "$__rate_interval"), legendFormat: "__auto" },
  ],
});
