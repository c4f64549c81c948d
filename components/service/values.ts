import { z } from "zod";

/* The values of charts/openstack-service. Whatever is said here goes into its values.schema.json by `npm run schema`. */

/** RFC 1123 label; objects are named `<service>-<name>`. */
const name = z.string().regex(/^[a-z0-9]([a-z0-9-]{0,40}[a-z0-9])?$/);
const path = z.string().startsWith("/");
const port = z.int().min(1).max(65535);
const quantity = z.string().min(1);

const env = z.union([
  z
    .strictObject({ name: z.string().min(1), value: z.string() })
    .describe("A literal value. Kubernetes expands $(NAME) to an earlier variable."),
  z
    .strictObject({ name: z.string().min(1), secret: z.string().min(1), key: z.string().min(1) })
    .describe("A key of a Secret."),
  z
    .strictObject({ name: z.string().min(1), field: z.string().min(1) })
    .describe("A field of the pod, such as spec.nodeName."),
]);

const volume = z
  .strictObject({
    path: path.describe("Mount path."),
    readOnly: z.boolean().optional(),
    files: z.array(z.string()).min(1).optional().describe("Names in `files`."),
    executable: z.literal(true).optional().describe("Whether the files are executable."),
    secret: z.string().optional().describe("A Secret, one file per key."),
    keys: z.array(z.string()).min(1).optional().describe("The only keys of the Secret to mount."),
    optional: z.literal(true).optional().describe("Whether pods start without the Secret or its keys."),
    claim: name.optional().describe("Name in `claims`."),
    of: name.optional().describe("The service that owns the claim, if it is another one."),
    perPod: z
      .strictObject({
        size: quantity,
        storageClass: z.string().optional(),
        retain: z.boolean().optional().describe("Keeps the data when the stack is destroyed; default true."),
        fewer: z
          .literal("Delete")
          .optional()
          .describe("What happens to a pod's volumes on scale-down. Default: they are retained."),
      })
      .optional()
      .describe("A volume claim template of a StatefulSet."),
    host: path.optional().describe("A host directory, created if it is missing."),
    propagation: z
      .enum(["HostToContainer", "Bidirectional"])
      .optional()
      .describe("Mount propagation for a host directory."),
    memory: z.literal(true).optional().describe("Whether an emptyDir is in memory."),
    sizeLimit: quantity
      .optional()
      .describe("Size limit of an emptyDir. A volume without a source is an emptyDir."),
  })
  .describe("A volume with at most one source.");

const command = z.array(z.string()).min(1);

const resources = z.strictObject({
  requests: z.record(z.string(), quantity).optional(),
  limits: z.record(z.string(), quantity).optional(),
});

const host = z
  .strictObject({
    network: z.literal(true).optional(),
    pid: z.literal(true).optional(),
    ipc: z.literal(true).optional(),
  })
  .describe("Host namespaces that the pods use.");

const privileges = z
  .strictObject({
    user: z.int().min(0).optional().describe("Default: 42424."),
    privileged: z.literal(true).optional().describe("Runs the containers as privileged."),
    capabilities: z.array(z.string()).min(1).optional().describe("Linux capabilities, such as NET_ADMIN."),
    writableRoot: z.literal(true).optional(),
  })
  .describe("Privileges of the containers. Default: none.");

const rules = z.array(
  z.strictObject({
    apiGroups: z.array(z.string()),
    resources: z.array(z.string()),
    verbs: z.array(z.string()),
    resourceNames: z.array(z.string()).optional(),
  }),
);

/** What everything that runs pods has in common. */
const pod = z.strictObject({
  image: z.string().min(1).optional().describe("Default: the service's image."),
  command,
  init: z
    .record(
      name,
      z.strictObject({
        command,
        image: z.string().min(1).optional().describe("Default: the pod's."),
        privileges: privileges.optional().describe("Default: the pod's."),
        volumes: z.record(name, volume).optional().describe("Additional ones, for this container only."),
      }),
    )
    .optional()
    .describe(
      "Init containers. They run in the order of their names, with the same environment and volumes.",
    ),
  env: z.array(env).optional(),
  volumes: z.record(name, volume).optional(),
  resources: resources.optional().describe("For each container. Default: defaultResources."),
  rules: rules.optional().describe("RBAC rules of the pods. Without rules they get no token."),
  clusterRules: rules.optional().describe("Cluster-wide RBAC rules."),
  dependsOn: z
    .array(z.string().regex(/^(Job|Deployment|StatefulSet|DaemonSet|Service)\/[a-z0-9-]+$/))
    .optional()
    .describe("Kind/name of the objects that must be ready first, by their names in these values."),
  host: host.optional(),
  privileges: privileges.optional(),
});

const labels = z.record(z.string(), z.string());

const workload = pod.extend({
  kind: z.enum(["Deployment", "StatefulSet", "DaemonSet"]).optional().describe("Default: Deployment."),
  nodes: z
    .strictObject({
      labels: labels.optional(),
      anyOf: z
        .array(labels)
        .min(1)
        .optional()
        .describe("A node must also match one of these sets of labels."),
      without: z.array(labels).optional(),
      onePerNode: z.literal(true).optional().describe("Runs at most one pod per node."),
    })
    .optional()
    .describe("Node selector. `without` excludes nodes by their labels."),
  port: port.optional().describe("The port that it listens on, and that of its Service."),
  datagrams: z.literal(true).optional().describe("Whether the port serves UDP as well as TCP."),
  public: z
    .literal(true)
    .optional()
    .describe("Adds a Service `<service>-<workload>-public` for clients outside the cluster."),
  nodePort: port.optional().describe("NodePort of the Service."),
  route: z
    .strictObject({
      host: z.string().min(1),
      gateway: z.strictObject({ name, namespace: name, listener: z.string().min(1).optional() }),
      trust: name.optional().describe("Secret whose ca.crt the Gateway uses to verify the Service over TLS."),
    })
    .optional()
    .describe("Hostname that a Gateway routes to the Service."),
  proxy: z
    .strictObject({
      port: port.describe("The port that the process listens on; the proxy has the workload's port."),
      requests: z.int().min(1).describe("Concurrent requests that the process receives; others wait."),
      reserve: z
        .boolean()
        .optional()
        .describe("Whether it receives one more, if that is a read of a caller with few open requests."),
      certificate: name.optional().describe("Secret of type kubernetes.io/tls. Default: no TLS."),
      uploads: z
        .strictObject({
          condition: z.string().min(1).describe("HAProxy condition that selects them."),
          requests: z.int().min(1).describe("How many of the concurrent requests may be uploads."),
        })
        .optional()
        .describe("Requests whose bodies are streamed. Default: the proxy receives every body first."),
    })
    .optional()
    .describe("Runs proxyImage as a sidecar in front of the process."),
  shareProcessNamespace: z
    .literal(true)
    .optional()
    .describe("For a process that cannot be PID 1, because it has no SIGTERM handler or leaves orphans."),
  ownAddresses: z
    .literal(true)
    .optional()
    .describe("Gives each pod of a StatefulSet its own Service, and a DNS record before it is ready."),
  clients: z
    .array(name)
    .min(1)
    .optional()
    .describe("Other services whose pods may connect to the port. Default: any source."),
  peerPort: port.optional().describe("A port for the workload's own pods only."),
  health: path.optional().describe("Health check path, which needs no token and checks no dependency."),
  healthHost: z
    .string()
    .min(1)
    .optional()
    .describe("Host header of the health check. Default: the pod's IP address."),
  checks: z
    .strictObject({ ready: command, alive: command })
    .optional()
    .describe("Readiness and liveness commands of a pod without a port."),
  alive: command.optional().describe("Liveness command of a pod with a port. Default: a TCP probe."),
  replicas: z
    .union([z.strictObject({ min: z.int().min(1), max: z.int().min(1) }), z.int().min(1)])
    .optional()
    .describe("Autoscaler bounds, or a fixed number of pods. Not for a DaemonSet."),
  strategy: z
    .enum(["RollingUpdate", "OnDelete"])
    .optional()
    .describe("Update strategy. Default: RollingUpdate. With OnDelete, you delete the pods yourself."),
  maxUnavailable: z
    .string()
    .regex(/^[1-9][0-9]*%?$/)
    .optional()
    .describe("For a DaemonSet: how many nodes may be updated at once. Default: 10%."),
  stateful: z.literal(true).optional().describe("Whether its pods must restart after a restore."),
  restore: z.string().optional().describe("Name of the last restore; a new one replaces stateful pods."),
  minReadySeconds: z
    .int()
    .min(1)
    .optional()
    .describe("Seconds that a pod must be ready before a rollout continues. Default: 0."),
  gracePeriod: z
    .int()
    .min(1)
    .optional()
    .describe("Seconds to finish requests before a pod is killed; default 60."),
  leave: command
    .optional()
    .describe("preStop command. Default: a pod with a port waits until no new requests arrive."),
  beside: z
    .record(name, command)
    .optional()
    .describe(
      "Native sidecars with the same environment and volumes. They start before the main container and stop after it.",
    ),
  sidecars: z
    .record(
      name,
      z.strictObject({
        image: z.string().min(1).optional().describe("Default: the service's image."),
        command,
        env: z.array(env).optional(),
        volumes: z
          .record(name, volume)
          .optional()
          .describe("A volume of the pod with the same name is shared."),
        resources,
        privileges: privileges.optional().describe("Default: none; it runs as the pod's user."),
        leave: command.optional().describe("preStop command of the container."),
      }),
    )
    .optional()
    .describe("Sidecars with their own environment and volumes."),
  monitor: z
    .strictObject({ path })
    .optional()
    .describe("Creates a ServiceMonitor for metrics at this path. Needs the Prometheus operator."),
});

export const values = z.strictObject({
  service: name,
  image: z.string().min(1),
  proxyImage: z.string().min(1).optional().describe("HAProxy, for workloads with a proxy."),
  files: z.record(z.string(), z.string()).describe("Contents of configuration files and scripts, by name."),
  defaultResources: resources,
  autoscaleAt: z
    .int()
    .min(1)
    .optional()
    .describe("Target average CPU utilization of the autoscaler, in percent of the request. Default: 80."),
  priorityClassName: z.string().optional(),
  workloads: z.record(name, workload),
  jobs: z.record(name, pod).optional(),
  cronJobs: z
    .record(
      name,
      pod.extend({ schedule: z.string().describe("Cron, UTC."), suspend: z.literal(true).optional() }),
    )
    .optional(),
  claims: z
    .record(
      name,
      z.strictObject({
        size: quantity,
        accessMode: z.enum(["ReadWriteOnce", "ReadWriteMany"]),
        storageClass: z.string().optional(),
        retain: z.boolean().optional().describe("Keeps the data when the stack is destroyed; default true."),
      }),
    )
    .optional(),
  egress: z
    .array(
      z.strictObject({
        port,
        endPort: port.optional().describe("The last port of a range that begins with `port`."),
        namespace: z.string().optional().describe("Default: anywhere, in and outside the cluster."),
        blocks: z
          .array(z.strictObject({ cidr: z.string().min(1), except: z.array(z.string().min(1)).optional() }))
          .min(1)
          .optional()
          .describe("CIDRs instead of a namespace, without those in `except`."),
      }),
    )
    .optional()
    .describe("Destinations that the pods may connect to, besides DNS."),
});

/** The values of the chart, see charts/openstack-service/values.schema.json. */
export type ServiceValues = z.input<typeof values>;
export type WorkloadValues = ServiceValues["workloads"][string];
export type PodValues = z.input<typeof pod>;
export type VolumeValues = z.input<typeof volume>;
export type EnvValues = z.input<typeof env>;
export type ResourceValues = z.input<typeof resources>;

/** Of the chart, see program-folders.ts. */
const files = z
  .record(z.string(), z.union([z.string(), z.record(z.string(), z.string())]))
  .describe(
    "Contents of configuration files and scripts, or directories of them, by name. Each becomes an immutable ConfigMap.",
  );

/** Where the schema belongs. */
export const schemaFile = "charts/openstack-service/values.schema.json";

/** Helm adds it to the values of a chart that another one depends on. */
const global = z.looseObject({}).optional().describe("Values of the parent chart; unused.");

/** Draft 7 is the one that every Helm version checks. */
export function schemaText(): string {
  const schema = z.toJSONSchema(values.extend({ files, global }), {
    target: "draft-7",
    io: "input",
    reused: "inline",
  });
  return `${JSON.stringify(schema, null, 2)}\n`;
}
