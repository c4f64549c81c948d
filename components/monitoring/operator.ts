import * as pulumi from "@pulumi/pulumi";
import { HelmChart, type Patch } from "../chart";
import { ownChart } from "../infrastructure/charts";
import { createDefinitions } from "../infrastructure/definitions";
import type { ServiceValues } from "../service/values";

/** Release of the operator and of its definitions. */
export const prometheusOperatorVersion = "0.93.0";

export const monitoringGroup = "monitoring.coreos.com";

export interface PrometheusOperatorArgs {
  /** It works in this namespace alone, and has no rights in any other. */
  namespace: string;
  images: { operator: string; configReloader: string };
  /** Applied to the objects of its Deployment. */
  patches?: Patch[];
}

/** Runs Prometheus and Alertmanager: https://prometheus-operator.dev */
export class PrometheusOperator extends pulumi.ComponentResource {
  constructor(name: string, args: PrometheusOperatorArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:monitoring:PrometheusOperator", name, {}, opts);
    const { namespace, patches } = args;
    const definitions = createDefinitions(
      `${name}-crds`,
      {
        chart: `prometheus-operator-crds-${prometheusOperatorVersion}`,
        namespace,
        patches: [withoutUnused, markAsOurs],
        shared: monitoringGroup,
      },
      this,
    );
    new HelmChart(
      `${name}-chart`,
      { chart: ownChart("openstack-service"), releaseName: name, namespace, values: valuesOf(args), patches },
      { parent: this, dependsOn: definitions },
    );
    this.registerOutputs({});
  }
}

/** They are nearly half of all, and Pulumi writes its whole state at every step. */
const withoutUnused: Patch = {
  target: { name: String.raw`(prometheusagents|scrapeconfigs|thanosrulers)\..*` },
  patch: { $patch: "delete" },
};

/** So that the preflight check tells them from those of another installation. */
const markAsOurs: Patch = {
  target: { kind: "CustomResourceDefinition" },
  patch: { metadata: { labels: { "app.kubernetes.io/part-of": "genestack" } } },
};

const read = ["get", "list", "watch"];
const manage = [...read, "create", "update", "patch", "delete"];

const valuesOf = ({ namespace, images }: PrometheusOperatorArgs): ServiceValues => ({
  service: "prometheus-operator",
  image: images.operator,
  files: {},
  defaultResources: { requests: { cpu: "10m", memory: "64Mi" }, limits: { memory: "512Mi" } },
  workloads: {
    controller: {
      command: [
        "/bin/operator",
        `--namespaces=${namespace}`,
        `--prometheus-config-reloader=${images.configReloader}`,
        "--config-reloader-cpu-limit=0",
      ],
      port: 8080,
      health: "/healthz",
      clients: ["prometheus"],
      // It elects no leader. What it has started runs on without it.
      replicas: 1,
      rules: [
        {
          apiGroups: [monitoringGroup],
          resources: ["alertmanagers", "prometheuses"].flatMap((kind) => [
            kind,
            `${kind}/status`,
            `${kind}/finalizers`,
          ]),
          verbs: [...read, "update", "patch"],
        },
        {
          apiGroups: [monitoringGroup],
          resources: ["alertmanagerconfigs", "podmonitors", "probes", "prometheusrules", "servicemonitors"],
          verbs: read,
        },
        { apiGroups: ["apps"], resources: ["statefulsets"], verbs: manage },
        { apiGroups: [""], resources: ["configmaps", "secrets", "services"], verbs: manage },
        { apiGroups: [""], resources: ["namespaces", "pods"], verbs: read },
      ],
    },
  },
});
