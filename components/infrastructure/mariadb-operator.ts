import * as pulumi from "@pulumi/pulumi";
import { HelmChart, type KubeObject, type Patch, type Values } from "../chart";
import { vendoredChart } from "./charts";
import { createDefinitions } from "./definitions";
import { agentBindingRights, bindInNamespaces } from "./operator-scope";
import { leaveLostNodes, overNodes } from "./placement";
import { imageValues } from "./resources";
import { reachable } from "./webhook";

/** Release of the operator and of its charts. */
export const mariadbOperatorVersion = "25.10.4";

export interface MariadbOperatorArgs {
  /** Namespace of the operator. */
  namespace: string;
  /** Existing namespaces that it manages and has rights in. Default: all. */
  watchNamespaces?: string[];
  /** Image of the operator, which is also the init container and the agent beside each MariaDB server. */
  image: string;
  /** Replicas of the operator, its webhook and its certificate controller. From 2 on, one leads. */
  replicas: number;
  /** DNS domain of the cluster, in which the operator addresses MariaDB's pods. Default: cluster.local. */
  clusterDomain?: string;
  /** PriorityClass of the pods. Default: the cluster's. */
  priorityClassName?: string;
  /** Values over those chosen here: the chart's values.yaml. */
  values?: Values;
  /** Applied to the objects of the operator's chart. */
  patches?: Patch[];
}

/** mariadb-operator with its CRDs, installed from its own charts: https://github.com/mariadb-operator/mariadb-operator */
export class MariadbOperator extends pulumi.ComponentResource {
  constructor(name: string, args: MariadbOperatorArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:MariadbOperator", name, {}, opts);
    const chart = `mariadb-operator-crds-${mariadbOperatorVersion}`;
    const crds = createDefinitions(`${name}-crds`, { chart, namespace: args.namespace }, this);
    new HelmChart(
      `${name}-chart`,
      {
        chart: vendoredChart(`mariadb-operator-${mariadbOperatorVersion}`),
        releaseName: "mariadb-operator",
        namespace: args.namespace,
        values: { ...operatorValues(args), ...args.values },
        patches: [
          controllerProbes,
          earlierReadiness,
          reachable("mariadb-operator-webhook"),
          ...(args.replicas > 1 ? [lateLeave] : []),
          ...(args.patches ?? []),
        ],
        postRender: (objects) => scoped(objects, args),
      },
      { parent: this, dependsOn: [crds] },
    );
    this.registerOutputs({});
  }
}

function scoped(objects: KubeObject[], { watchNamespaces }: MariadbOperatorArgs): KubeObject[] {
  const name = "mariadb-operator";
  const binding = objects.find(
    ({ kind, metadata }) => kind === "ClusterRoleBinding" && metadata.name === name,
  );
  if (!watchNamespaces || !binding) return objects;
  return [...bindInNamespaces(objects, [name], watchNamespaces), ...agentBindingRights(binding)];
}

/** Values of the operator's chart. */
export function operatorValues(
  args: Pick<
    MariadbOperatorArgs,
    "image" | "replicas" | "priorityClassName" | "clusterDomain" | "watchNamespaces"
  >,
): Values {
  const several = args.replicas > 1;
  const workload = (name: string, memoryLimit: string): Values => ({
    image: { ...imageValues(args.image), pullPolicy: "IfNotPresent" },
    ha: { enabled: several, replicas: args.replicas },
    pdb: { enabled: several, maxUnavailable: 1 },
    // A leader that is starved of CPU loses its lease, and failovers happen when nodes are busiest.
    resources: {
      requests: { cpu: several ? "100m" : "10m", memory: "64Mi" },
      limits: { memory: memoryLimit },
    },
    podSecurityContext: {
      runAsNonRoot: true,
      runAsUser: 65532,
      runAsGroup: 65532,
      seccompProfile: { type: "RuntimeDefault" },
    },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
    // No failover is carried out while the operator is on a lost node.
    tolerations: leaveLostNodes(30),
    ...(args.priorityClassName ? { priorityClassName: args.priorityClassName } : {}),
    topologySpreadConstraints: [overNodes({ "app.kubernetes.io/name": name })],
  });
  return {
    ...workload("mariadb-operator", "512Mi"),
    ...(args.clusterDomain ? { clusterName: args.clusterDomain } : {}),
    extraArgs: setAccountsAgain,
    ...(args.watchNamespaces
      ? { extraEnv: [{ name: "WATCH_NAMESPACE", value: args.watchNamespaces.join() }] }
      : {}),
    metrics: { enabled: false },
    webhook: workload("mariadb-operator-webhook", "256Mi"),
    // Issues the webhook's certificate; cert-manager is not needed for it.
    certController: workload("mariadb-operator-cert-controller", "256Mi"),
  };
}

/**
 * How often users, their passwords and rights are set as they are declared, with up to that much more at random. A restored
 * backup brings those of its day, and the operator's default of ten hours would let services fail for as long.
 */
const setAccountsAgain = ["--requeue-sql=5m", "--requeue-sql-max-offset=1m"];

/** The chart gives the controller no probes, and it has a health endpoint only when it serves webhooks itself. */
const controllerProbes: Patch = {
  target: { kind: "Deployment", name: "mariadb-operator" },
  patch: {
    spec: {
      template: {
        spec: {
          containers: [
            {
              name: "controller",
              readinessProbe: { tcpSocket: { port: "metrics" }, periodSeconds: 5 },
              livenessProbe: {
                tcpSocket: { port: "metrics" },
                initialDelaySeconds: 30,
                periodSeconds: 20,
                timeoutSeconds: 5,
              },
            },
          ],
        },
      },
    },
  },
};

/**
 * Told to stop, the operator that leads goes on for as long as a server that is drained with it takes: another one would
 * lead only 15 s later, when the lease has ended, and until then nobody would point `-primary` to another server.
 */
const lateLeave: Patch = {
  target: { kind: "Deployment", name: "mariadb-operator" },
  patch: {
    spec: {
      template: {
        spec: {
          terminationGracePeriodSeconds: 60,
          containers: [{ name: "controller", lifecycle: { preStop: { sleep: { seconds: 40 } } } }],
        },
      },
    },
  },
};

/** The chart waits 20 s before it asks webhook and certificate controller for the first time; they take two or three. */
const earlierReadiness: Patch = {
  target: { kind: "Deployment", name: "mariadb-operator-(webhook|cert-controller)" },
  patch: [
    { op: "replace", path: "/spec/template/spec/containers/0/readinessProbe/initialDelaySeconds", value: 2 },
  ],
};
