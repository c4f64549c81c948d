import * as pulumi from "@pulumi/pulumi";
import { HelmChart, type Patch, type Values } from "../chart";
import { vendoredChart } from "./charts";
import { createDefinitions } from "./definitions";
import { leaveLostNodes, overNodes } from "./placement";
import { imageValues } from "./resources";
import { reachable } from "./webhook";

/** Release of cert-manager and of its chart. */
export const certManagerVersion = "1.21.3";

export interface CertManagerArgs {
  /** Namespace of its pods; they watch all namespaces. */
  namespace: string;
  /** Of its three programs, and of the page by which a name is proven. */
  images: { controller: string; webhook: string; cainjector: string; acmesolver: string };
  /** Replicas of each program; one leads. */
  replicas: number;
  /** Whether names may be proven by pages that a Gateway leads to. Needs the definitions of the Gateway API. */
  gatewayApi: boolean;
  /** PriorityClass of its pods. Default: the cluster's. */
  priorityClassName?: string;
  /** Applied to the objects of its chart. */
  patches?: Patch[];
}

/** Gets certificates and renews them: https://cert-manager.io */
export class CertManager extends pulumi.ComponentResource {
  constructor(name: string, args: CertManagerArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:CertManager", name, {}, opts);
    const { namespace, patches = [] } = args;
    const definitions = createDefinitions(
      `${name}-crds`,
      { chart: `cert-manager-crds-${certManagerVersion}`, namespace, shared: "cert-manager.io" },
      this,
    );
    new HelmChart(
      `${name}-chart`,
      {
        chart: vendoredChart(`cert-manager-${certManagerVersion}`),
        ...{ releaseName: name, namespace, values: valuesOf(args) },
        patches: [reachable(".*webhook"), ...patches],
      },
      { parent: this, dependsOn: definitions },
    );
    this.registerOutputs({});
  }
}

function valuesOf({ namespace, images, replicas, gatewayApi, ...args }: CertManagerArgs): Values {
  const resources = { requests: { cpu: "10m", memory: "64Mi" }, limits: { memory: "512Mi" } };
  const disruption = { podDisruptionBudget: { enabled: replicas > 1, minAvailable: 1 } };
  const program = (name: string) => ({
    ...{ replicaCount: replicas, resources, ...disruption, tolerations: leaveLostNodes(60) },
    topologySpreadConstraints: [overNodes({ "app.kubernetes.io/name": name })],
  });
  // The API server can ask the webhook from then on.
  const waits = { "pulumi.com/waitFor": "jsonpath={.webhooks[0].clientConfig.caBundle}" };
  return {
    global: { priorityClassName: args.priorityClassName ?? "", leaderElection: { namespace } },
    ...program("cert-manager"),
    image: imageValues(images.controller),
    extraArgs: gatewayApi ? ["--enable-gateway-api"] : [],
    webhook: {
      ...program("webhook"),
      image: imageValues(images.webhook),
      validatingWebhookConfigurationAnnotations: waits,
      mutatingWebhookConfigurationAnnotations: waits,
    },
    cainjector: { ...program("cainjector"), image: imageValues(images.cainjector) },
    acmesolver: { image: imageValues(images.acmesolver) },
    // It would be one pod more, to wait for what is waited for above.
    startupapicheck: { enabled: false },
  };
}
