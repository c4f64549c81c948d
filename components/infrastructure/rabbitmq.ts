import { UserError } from "../../lib/error";
import type { KubeObject, Patch } from "../chart";
import { allowFrom, labelsOf } from "./labels";
import { mebibytes, type Resources, type Storage, withDefaults } from "./resources";

export interface QueueArgs {
  namespace: string;
  /** Namespace of the RabbitMQ operators, which must reach the brokers. Default "operators". */
  operatorNamespace?: string;
  /** Image of RabbitMQ 4 with the management plugin. */
  image: string;
  /** Brokers: 1, or an odd number from 3 on. Cannot be lowered later. */
  replicas: number;
  /** Volume of each broker. Brokers stop taking messages when a fifth of it (2 GiB at most) is left. */
  storage: Storage;
  /**
   * Of each broker. Publishers are held back at 60 % of the memory, less a fifth of it (2 GiB at most) that the operator
   * keeps free. Default: 100m CPU, 1Gi memory.
   */
  resources?: Resources;
  /** Lines of rabbitmq.conf, after those chosen here. */
  config?: string;
  /** Keep virtual hosts when the declaration of their account goes. Default true. */
  retain?: boolean;
  /** The account in whose virtual host all others leave notifications. Default: none takes them. */
  notifications?: string;
  /** Secret of type `kubernetes.io/tls`, with which the brokers speak TLS. Default: they do not. */
  certificate?: string;
  /** PriorityClass of the pods. Default: the cluster's. */
  priorityClassName?: string;
  /** Applied to the RabbitmqCluster, its NetworkPolicy and its PodDisruptionBudget. */
  patches?: Patch[];
}

/** Ports without and with TLS: for AMQP clients, and of the management API, which the operators use. */
const ports = { plain: { amqp: 5672, management: 15672 }, tls: { amqp: 5671, management: 15671 } };

/** Port for AMQP clients. */
export const amqpPort = ({ certificate }: Pick<QueueArgs, "certificate">): number =>
  (certificate ? ports.tls : ports.plain).amqp;

/** While clients are replaced, there are those with TLS and those without. */
const both = (port: keyof typeof ports.tls) => [ports.plain[port], ports.tls[port]];

/** AMQP without and with TLS. */
export const amqpPorts: number[] = both("amqp");

/** Port of the metrics, which ask for no password. */
export const metricsPort = 15692;

/** Refuses what cannot work. */
export function checkQueue(name: string, args: QueueArgs): void {
  if (Number.isInteger(args.replicas) && args.replicas >= 1 && args.replicas % 2 === 1) return;
  throw new UserError(`Queue "${name}": replicas is ${args.replicas}`, {
    why:
      args.replicas >= 2
        ? "quorum queues need a majority, and an even number of nodes tolerates no more failures than one node fewer"
        : "RabbitMQ needs at least one node",
    remedy: "set 1 (no redundancy), 3 or 5",
  });
}

/** The objects of a broker or of a cluster of them, the RabbitmqCluster first. */
export function queueObjects(name: string, args: QueueArgs): [KubeObject, ...KubeObject[]] {
  return [
    cluster(name, args),
    networkPolicy(name, args),
    ...(args.replicas > 1 ? [disruptionBudget(name, args)] : []),
  ];
}

/** Labels that the operator gives to the pods of a cluster. */
const podLabels = (name: string) => ({
  "app.kubernetes.io/name": name,
  "app.kubernetes.io/component": "rabbitmq",
});

/** https://www.rabbitmq.com/kubernetes/operator/using-operator */
function cluster(name: string, args: QueueArgs): KubeObject {
  const several = args.replicas > 1;
  return {
    apiVersion: "rabbitmq.com/v1beta1",
    kind: "RabbitmqCluster",
    metadata: {
      name,
      namespace: args.namespace,
      labels: labelsOf("rabbitmq", name, "queue"),
      // The usual startup probe asks for a health check that brokers have from 4.1 on.
      annotations: { "rabbitmq.com/legacy-startup-probe": "true" },
    },
    spec: {
      // Without webhooks, the operator defaults neither the image nor anything else that is set here.
      image: args.image,
      replicas: args.replicas,
      service: { type: "ClusterIP" },
      persistence: {
        storage: args.storage.size,
        ...(args.storage.storageClass ? { storageClassName: args.storage.storageClass } : {}),
      },
      resources: withDefaults(args.resources, { cpu: "100m", memory: "1Gi" }),
      // A single node has few clients, and a change would cost existing clouds an outage.
      rabbitmq: { additionalConfig: configuration(args), ...(several && { envConfig }) },
      // Before it stops, a broker waits until every quorum queue does without it. The operator's default is a week.
      terminationGracePeriodSeconds: several ? 3600 : 60,
      delayStartSeconds: several ? 30 : 0,
      // A broker of the next minor release refuses to start while one of its feature flags is off.
      autoEnableAllFeatureFlags: true,
      // With several, the operator spreads the queues' leaders again after each update. It drops the field where it is false.
      ...(several ? {} : { skipPostDeploySteps: true }),
      ...(several ? { affinity: apart(name) } : {}),
      ...(args.certificate ? { tls: { secretName: args.certificate } } : {}),
      override: { statefulSet: { spec: { template: { spec: podSpec(args) } } } },
    },
  };
}

/** rabbitmq.conf beyond the operator's own lines, which these override. */
function configuration(args: QueueArgs): string {
  const reserve = Math.min(2048, Math.floor(mebibytes(args.storage.size) / 5));
  const lines = [
    // What a client declares without a type is replicated, in vhosts that name no default too.
    "default_queue_type = quorum",
    "queue_leader_locator = balanced",
    // The operator's 2 GB would stop a broker with a small volume for ever.
    `disk_free_limit.absolute = ${reserve}MiB`,
    "collect_statistics_interval = 10000",
    ...(args.replicas > 1 ? membershipReconciliation : []),
    ...(args.config ? [args.config.trim()] : []),
  ];
  return `${lines.join("\n")}\n`;
}

/** rabbitmq-env.conf, which the start script sources. */
const envConfig = [
  // Each connection and queue takes a descriptor, and containerd 2 allows 1,024. The CRD refuses the command
  // substitution that would read the hard limit.
  "for files in 65536 32768 16384 4096; do if ulimit -S -n $files 2>/dev/null; then break; fi; done",
  // By default each CPU of the node has a scheduler with memory of its own, bound to that CPU however busy it is.
  'SERVER_ADDITIONAL_ERL_ARGS="+S 8"',
  "SCHEDULER_BIND_TYPE=u",
].join("\n");

/** A quorum queue gets no replicas on added or replaced nodes by default. */
const membershipReconciliation = [
  "quorum_queue.continuous_membership_reconciliation.enabled = true",
  // The size of a new queue, also in a larger cluster.
  "quorum_queue.continuous_membership_reconciliation.target_group_size = 3",
  // Milliseconds. A pass that runs before the new node is ready would otherwise be repeated only after an hour.
  "quorum_queue.continuous_membership_reconciliation.interval = 60000",
];

/** Each broker on a node of its own, and as far as possible in a zone of its own. */
function apart(name: string) {
  const labelSelector = { matchLabels: podLabels(name) };
  return {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: "kubernetes.io/hostname", labelSelector },
      ],
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 100, podAffinityTerm: { topologyKey: "topology.kubernetes.io/zone", labelSelector } },
      ],
    },
  };
}

/** After a failed probe, the preStop hook can wait for the broken node for the pod's whole grace period, an hour. */
const promptRestart = { terminationGracePeriodSeconds: 20 };

/**
 * The operator's check, without its timeout of 5 s. On a busy node rabbitmqctl takes longer, and it outlives a probe that
 * times out: the copies pile up and starve the broker.
 */
const startupProbe = {
  exec: {
    command: ["sh", "-c", `test "$(rabbitmqctl eval 'rabbit_nodes:reached_target_cluster_size().')" = true`],
  },
  initialDelaySeconds: 10,
  periodSeconds: 10,
  timeoutSeconds: 120,
  failureThreshold: 60,
  ...promptRestart,
};

/** What the operator has no fields for. */
const podSpec = ({ priorityClassName, replicas }: QueueArgs) => ({
  containers: [
    {
      name: "rabbitmq",
      // Changing the probe of a single node would cost existing clouds an outage.
      ...(replicas > 1 ? { startupProbe } : {}),
      // A broker whose disk was full serves clients afterwards, but no queue: what replicates these has ended, and with it
      // the file of its log is closed.
      livenessProbe: {
        exec: { command: ["sh", "-c", "ls -l /proc/[0-9]*/fd 2>/dev/null | grep -q '/quorum/.*[.]wal'"] },
        ...{ periodSeconds: 30, timeoutSeconds: 20, failureThreshold: 3 },
        ...(replicas > 1 ? promptRestart : {}),
      },
    },
  ],
  ...(priorityClassName ? { priorityClassName } : {}),
});

/** The operator makes none. */
function disruptionBudget(name: string, args: QueueArgs): KubeObject {
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name, namespace: args.namespace, labels: labelsOf("rabbitmq", name, "queue") },
    spec: {
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: "AlwaysAllow",
      selector: { matchLabels: podLabels(name) },
    },
  };
}

/** AMQP is open to any source; operators and Prometheus reach their ports, and the RabbitMQ nodes each other. */
function networkPolicy(name: string, args: QueueArgs): KubeObject {
  const pods = podLabels(name);
  const amqp = amqpPorts.map((port) => ({ port }));
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name, namespace: args.namespace, labels: labelsOf("rabbitmq", name, "queue") },
    spec: {
      podSelector: { matchLabels: pods },
      policyTypes: ["Ingress"],
      ingress: [
        // The last rule covers this one. It stays because stack files patch /spec/ingress/0/from.
        { from: [{ podSelector: {} }], ports: amqp },
        { from: [{ podSelector: { matchLabels: pods } }] },
        allowFrom(args.operatorNamespace ?? "operators", both("management")),
        // For the cluster's own Prometheus. The stack's is admitted by components/monitoring/access.ts.
        allowFrom("monitoring", [metricsPort]),
        // No selector or ipBlock matches host-network clients such as nova-compute on every network plugin. AMQP has passwords.
        { ports: amqp },
      ],
    },
  };
}
