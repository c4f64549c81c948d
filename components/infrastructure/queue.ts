import * as pulumi from "@pulumi/pulumi";
import { QueueAccount } from "./queue-account";
import { amqpPort, checkQueue, type QueueArgs, queueObjects } from "./rabbitmq";
import { registerPatched } from "./register";

export type { QueueArgs } from "./rabbitmq";

/**
 * Brokers that have spoken TLS go on with it: who is still connected that way could not end what it has begun. Kubernetes
 * itself would not let the part go either, but make null of it.
 */
const keepTls: pulumi.ResourceTransformation = ({ props, opts }) =>
  props.kind === "RabbitmqCluster" && props.spec.tls === undefined
    ? { props, opts: pulumi.mergeOptions(opts, { ignoreChanges: ["spec.tls"] }) }
    : undefined;

/** RabbitMQ by its cluster operator: one broker, or a cluster whose queues are replicated (quorum queues). */
export class Queue extends pulumi.ComponentResource {
  /** Name of the RabbitmqCluster. */
  readonly name: string;
  readonly namespace: string;
  /** Number of brokers. */
  readonly replicas: number;
  /** Address of the brokers for AMQP clients. */
  readonly host: string;
  readonly port: number;
  /** Whether virtual hosts outlive the declaration of their account. */
  readonly retain: boolean;
  /** The account in whose virtual host all others leave notifications, if there is one. */
  readonly notifications: string | undefined;
  /** Ready when all brokers are. */
  readonly broker: pulumi.Resource;

  constructor(name: string, args: QueueArgs, opts?: pulumi.ComponentResourceOptions) {
    super(
      "genestack:infrastructure:Queue",
      name,
      {},
      pulumi.mergeOptions(opts, { transformations: [keepTls] }),
    );
    checkQueue(name, args);
    this.name = name;
    this.replicas = args.replicas;
    this.namespace = args.namespace;
    this.retain = args.retain ?? true;
    this.notifications = args.notifications;
    this.host = `${name}.${args.namespace}.svc`;
    this.port = amqpPort(args);
    this.broker = registerPatched(name, queueObjects(name, args), args.patches, { parent: this }).resource;
    this.registerOutputs({ host: this.host, port: this.port });
  }

  /**
   * A user with a virtual host of its own, of the same name. Whatever depends on the account starts when broker,
   * vhost, user, permission and policy are ready.
   */
  account(user: string, opts?: pulumi.ComponentResourceOptions, perProcessQueues?: string): QueueAccount {
    const args = { queue: this, user, perProcessQueues };
    return new QueueAccount(`${this.name}-${user}`, args, { parent: this, ...opts });
  }
}
