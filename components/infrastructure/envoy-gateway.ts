import * as pulumi from "@pulumi/pulumi";
import { HelmChart, type JsonObject, type Patch, registerObject, type Values } from "../chart";
import { isObject } from "../chart/json";
import { vendoredChart } from "./charts";
import { createDefinitions } from "./definitions";
import type { GatewayReference } from "./gateway";
import { labelsOf } from "./labels";
import { leaveLostNodes, overNodes, overZones } from "./placement";

/** Release of Envoy Gateway and of its charts. */
export const envoyGatewayVersion = "1.9.1";

export interface EnvoyGatewayArgs {
  /** Namespace of the controller and of the proxies that it makes. */
  namespace: string;
  /** Envoy Gateway, and the Envoy that it is made for. */
  images: { controller: string; proxy: string };
  /** Replicas of the controller; one leads. */
  replicas: number;
  /** Bounds of the proxies' autoscaler. */
  proxies: { min: number; max: number };
  /** Whether it speaks TLS to services whose BackendTLSPolicy asks for it. Default: false. */
  tlsToServices?: boolean;
  /** Secret with which the proxies pull their images. Default: none. */
  pullSecret?: string;
  /** PriorityClass of all its pods. Default: the cluster's. */
  priorityClassName?: string;
  /** Applied to the objects of the controller's chart. */
  patches?: Patch[];
  /** DNS domain of the cluster. Default: cluster.local. */
  clusterDomain?: string;
  /** Nodes of the Envoy pods. Default: any. */
  placement?: { nodeSelector?: Record<string, string>; tolerations?: object[] };
  /** Of Envoy's Service. Cluster replaces the client's address with a node's. Default: Local. */
  externalTrafficPolicy?: "Local" | "Cluster";
  /** Strategic merge patch for Envoy's Service, for example with annotations for the load balancer. */
  servicePatch?: EnvoyPatch;
  /** Strategic merge patch for Envoy's Deployment. */
  deploymentPatch?: EnvoyPatch;
}

/** A patch that the controller applies to an object that it creates. */
export interface EnvoyPatch {
  metadata?: { annotations?: Record<string, string>; labels?: Record<string, string> };
  spec?: JsonObject;
}

const group = "gateway.envoyproxy.io";

/** Makes Gateways: https://gateway.envoyproxy.io. With the definitions of the Gateway API. */
export class EnvoyGateway extends pulumi.ComponentResource {
  /** GatewayClass. */
  readonly class: string;
  /** Of the Gateway API, and of its own. */
  readonly definitions: pulumi.Resource;

  constructor(name: string, args: EnvoyGatewayArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:infrastructure:EnvoyGateway", name, {}, opts);
    this.class = name;
    const { namespace } = args;
    this.definitions = createDefinitions(
      `${name}-crds`,
      {
        ...{ chart: `gateway-crds-helm-${envoyGatewayVersion}`, namespace, values: definitions },
        ...{ patches: [withoutUnused(args)], shared: "gateway.networking.k8s.io" },
      },
      this,
    );
    const controller = new HelmChart(
      `${name}-chart`,
      {
        chart: vendoredChart(`gateway-helm-${envoyGatewayVersion}`),
        releaseName: name,
        namespace,
        values: controllerValues(name, args),
        patches: args.patches,
      },
      { parent: this, dependsOn: this.definitions },
    );
    registerObject(name, classObject(name), { parent: this, dependsOn: controller });
    this.registerOutputs({});
  }
}

const definitions: Values = {
  crds: { gatewayAPI: { enabled: true, channel: "standard" }, envoyGateway: { enabled: true } },
};

/**
 * Definitions that the controller finds. With all of them Pulumi's state, which is written at every step, would be half as
 * large again.
 */
const used = ({ tlsToServices = false }: EnvoyGatewayArgs): string[] => [
  ...["gatewayclasses", "gateways", "httproutes", "referencegrants"],
  ...["clienttrafficpolicies", "backendtrafficpolicies"],
  ...(tlsToServices ? ["backendtlspolicies"] : []),
];

const withoutUnused = (args: EnvoyGatewayArgs): Patch => ({
  target: { kind: "CustomResourceDefinition", name: String.raw`(?!(${used(args).join("|")})\.).*` },
  patch: { $patch: "delete" },
});

/** Another installation in the cluster has another name. */
const controllerName = (name: string) => `${group}/${name}`;

/** The default is 1 s, and a single timeout takes an Envoy pod out of the load balancer: a load peak can remove them all. */
const probeTimeouts = {
  startupProbe: { timeoutSeconds: 10 },
  readinessProbe: { timeoutSeconds: 10 },
  livenessProbe: { timeoutSeconds: 10 },
};

/** Values of the chart gateway-helm. */
const controllerValues = (name: string, args: EnvoyGatewayArgs): Values => ({
  global: { images: { envoyGateway: { image: args.images.controller, pullPolicy: "IfNotPresent" } } },
  crds: { enabled: false },
  kubernetesClusterDomain: args.clusterDomain ?? "cluster.local",
  // It would ask before every pod of the cluster is bound to its node, for the sake of zones.
  topologyInjector: { enabled: false },
  podDisruptionBudget: args.replicas > 1 ? { minAvailable: 1 } : {},
  deployment: {
    replicas: args.replicas,
    priorityClassName: args.priorityClassName ?? "",
    envoyGateway: {
      // After a node is lost, the proxies route to its pods until the controller has updated them.
      resources: {
        requests: { cpu: args.replicas > 1 ? "100m" : "10m", memory: "128Mi" },
        limits: { memory: "1Gi" },
      },
      ...probeTimeouts,
      // The chart allows 30 s, which a start on a busy node exceeds.
      startupProbe: { ...probeTimeouts.startupProbe, failureThreshold: 300 },
    },
    pod: {
      // It looks for them when it starts.
      annotations: { "genestack.io/definitions": used(args).join(" ") },
      topologySpreadConstraints: [overNodes({ "control-plane": "envoy-gateway" })],
      // New proxies ask it what to do.
      tolerations: leaveLostNodes(30),
    },
  },
  config: {
    envoyGateway: { gateway: { controllerName: controllerName(name) }, envoyProxy: proxies(args) },
  },
  // What is gone, the next update would make again.
  certgen: { job: { ttlSecondsAfterFinished: null } },
});

/**
 * Time for a load balancer's health checks to notice a terminating proxy. By default Envoy fails its readiness probe at
 * once, and under externalTrafficPolicy Local, kube-proxy then drops the connections that still arrive at its node.
 */
const deregistrationDelay = "30s";

/** The default format logs query strings, which hold console tokens and the signatures of Heat's and S3 URLs. */
const accessLog = {
  format: {
    type: "JSON",
    json: {
      start_time: "%START_TIME%",
      downstream_remote_address: "%DOWNSTREAM_REMOTE_ADDRESS%",
      "x-forwarded-for": "%REQ(X-FORWARDED-FOR)%",
      "user-agent": "%REQ(USER-AGENT)%",
      method: "%REQ(:METHOD)%",
      ":authority": "%REQ(:AUTHORITY)%",
      "x-envoy-origin-path": "%PATH(NQ:ORIG_OR_PATH)%",
      response_code: "%RESPONSE_CODE%",
      response_code_details: "%RESPONSE_CODE_DETAILS%",
      response_flags: "%RESPONSE_FLAGS%",
      bytes_received: "%BYTES_RECEIVED%",
      bytes_sent: "%BYTES_SENT%",
      duration: "%DURATION%",
      upstream_host: "%UPSTREAM_HOST%",
      upstream_transport_failure_reason: "%UPSTREAM_TRANSPORT_FAILURE_REASON%",
      "x-openstack-request-id": "%RESP(X-OPENSTACK-REQUEST-ID)%",
    },
  },
  sinks: [{ type: "File", file: { path: "/dev/stdout" } }],
};

/** https://gateway.envoyproxy.io/docs/api/extension_types/#envoyproxyspec */
const proxies = (args: EnvoyGatewayArgs): Values => ({
  telemetry: { accessLog: { settings: [accessLog] } },
  shutdown: { healthCheckFailureDelay: deregistrationDelay, minDrainDuration: deregistrationDelay },
  provider: {
    type: "Kubernetes",
    kubernetes: {
      envoyService: {
        type: "LoadBalancer",
        externalTrafficPolicy: args.externalTrafficPolicy ?? "Local",
        ...patchField(args.servicePatch),
      },
      envoyDeployment: {
        container: {
          image: args.images.proxy,
          resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "1Gi" } },
        },
        pod: {
          ...scheduling(args),
          ...(args.pullSecret ? { imagePullSecrets: [{ name: args.pullSecret }] } : {}),
        },
        ...patchField(deploymentPatch(args)),
      },
      envoyHpa: {
        minReplicas: args.proxies.min,
        maxReplicas: args.proxies.max,
        // Removing a pod closes its consoles and uploads, and one upload is enough to add a pod. This is Kubernetes' maximum.
        behavior: { scaleDown: { stabilizationWindowSeconds: 3600 } },
      },
      ...(args.proxies.min > 1 ? { envoyPDB: { maxUnavailable: 1 } } : {}),
    },
  },
});

/** Labels of all proxies: internal/infrastructure/kubernetes/proxy/resource.go in the controller's source. */
const proxyLabels = { "app.kubernetes.io/name": "envoy", "app.kubernetes.io/component": "proxy" };

const scheduling = ({ placement = {} }: EnvoyGatewayArgs): Values => ({
  topologySpreadConstraints: [overNodes(proxyLabels), overZones(proxyLabels)],
  tolerations: [...leaveLostNodes(60), ...((placement.tolerations ?? []) as Values[])],
  ...(placement.nodeSelector ? { nodeSelector: placement.nodeSelector } : {}),
});

const patchField = (patch?: EnvoyPatch): Values =>
  patch ? { patch: { type: "StrategicMerge", value: patch as JsonObject } } : {};

/** EnvoyProxy takes one patch and has no fields for priority and probes, so the caller's patch has to carry them. */
function deploymentPatch({ priorityClassName, deploymentPatch: given }: EnvoyGatewayArgs): EnvoyPatch {
  const template = given?.spec?.template as JsonObject | undefined;
  const pod = template?.spec as JsonObject | undefined;
  const spec = {
    ...(priorityClassName ? { priorityClassName } : {}),
    ...pod,
    containers: withProbeTimeouts((pod?.containers ?? []) as JsonObject[]),
  };
  return { ...given, spec: { ...given?.spec, template: { ...template, spec } } };
}

/** Not `strategicMerge`: the result is still a patch, so the caller's nulls and directives must remain. */
function withProbeTimeouts(containers: JsonObject[]): JsonObject[] {
  const names = ["envoy", "shutdown-manager"];
  return [
    ...names.map((name) => containerPatch(containers.find((given) => given.name === name) ?? { name })),
    ...containers.filter(({ name }) => !names.includes(name as string)),
  ];
}

function containerPatch(container: JsonObject): JsonObject {
  const probes = Object.entries(probeTimeouts).map(([field, timeout]) => {
    const { [field]: probe = {} } = container;
    return [field, isObject(probe) ? { ...timeout, ...probe } : probe] as const;
  });
  return { ...container, ...Object.fromEntries(probes) };
}

const classObject = (name: string) => ({
  apiVersion: "gateway.networking.k8s.io/v1",
  kind: "GatewayClass",
  metadata: { name, labels: labelsOf("envoy", name, "class") },
  spec: { controllerName: controllerName(name) },
});

/**
 * Per Envoy pod and service. Over the limit Envoy returns 503 without Retry-After, so it is above what the sidecars of a
 * service accept (500 per pod), which shed load with a status that clients retry. The default is 1,024.
 */
const maxRequests = 10_000;

/** How Envoy treats the services behind a Gateway: who does not take a connection is left for another pod. */
export const servicePolicy = ({ name, namespace }: GatewayReference) => ({
  apiVersion: `${group}/v1alpha1`,
  kind: "BackendTrafficPolicy",
  metadata: { name, namespace, labels: labelsOf("envoy", name, "services") },
  spec: {
    targetRefs: [{ group: "gateway.networking.k8s.io", kind: "Gateway", name }],
    // Kubernetes leads to pods of a lost node for most of a minute. The default is ten seconds, and no further try.
    timeout: { tcp: { connectTimeout: "3s" } },
    retry: { numRetries: 3, retryOn: { triggers: ["connect-failure"] } },
    // Uploads are too large to be retried, so a pod is avoided after its first failed connection. Its 5xx responses do not count.
    healthCheck: {
      passive: {
        splitExternalLocalOriginErrors: true,
        consecutiveLocalOriginFailures: 1,
        consecutive5XxErrors: 0,
        baseEjectionTime: "30s",
        maxEjectionPercent: 50,
      },
    },
    circuitBreaker: {
      maxConnections: maxRequests,
      maxPendingRequests: maxRequests,
      maxParallelRequests: maxRequests,
    },
  },
});

/** How Envoy treats clients of a Gateway: as the services themselves would. */
export const clientPolicy = (
  { name, namespace }: GatewayReference,
  { proxyProtocol = false }: { proxyProtocol?: boolean } = {},
) => ({
  apiVersion: `${group}/v1alpha1`,
  kind: "ClientTrafficPolicy",
  metadata: { name, namespace, labels: labelsOf("envoy", name, "clients") },
  spec: {
    targetRefs: [{ group: "gateway.networking.k8s.io", kind: "Gateway", name }],
    // Names of containers and objects may hold slashes, which are escaped then.
    path: { escapedSlashesAction: "KeepUnchanged", disableMergeSlashes: true },
    // Of a console that nobody looks at, and of calls that take long. The default is five minutes.
    timeout: { http: { streamIdleTimeout: "1h" } },
    // oslo.middleware trusts these. Envoy then sets X-Forwarded-For to the client's address alone.
    headers: {
      earlyRequestHeaders: {
        remove: ["Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Prefix"],
      },
      // One year. Not a filter of the routes, which other gateways may refuse.
      lateResponseHeaders: { set: [{ name: "Strict-Transport-Security", value: "max-age=31536000" }] },
    },
    // Optional, because kube-proxy routes pods such as cert-manager's around the load balancer.
    ...(proxyProtocol ? { proxyProtocol: { optional: true } } : {}),
  },
});
