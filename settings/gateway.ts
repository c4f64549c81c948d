import { z } from "zod";
import { annotations, labels, namespaceName, objectName } from "../components/chart/name-settings";
import { patches } from "../components/chart/patch-settings";

/*
 * What genestack:gateway says of the way into the cloud, components/infrastructure/gateway.ts has the meanings; and
 * genestack:internalTls of the ways inside.
 */

const acme = z.strictObject({
  server: z
    .url({ protocol: /^https$/, error: "an https URL" })
    .default("https://acme-v02.api.letsencrypt.org/directory"),
  email: z.email().optional(),
  ca: z.string().startsWith("-----BEGIN CERTIFICATE-----").optional(),
  dns: z.record(z.string(), z.json()).optional(),
});

const certificate = z.union([
  z.strictObject({ secret: objectName }),
  z.strictObject({ issuer: objectName, kind: z.enum(["ClusterIssuer", "Issuer"]).default("ClusterIssuer") }),
  z.strictObject({ acme }),
  z.strictObject({ authority: z.strictObject({ secret: objectName.optional() }) }),
]);

/** Envoy Gateway applies it at run time, where a mistake would only show in the controller's log. */
const envoyPatch = z
  .strictObject({
    metadata: z
      .strictObject({
        annotations: annotations.optional(),
        labels: labels.optional(),
      })
      .optional(),
    spec: z.record(z.string(), z.json()).optional(),
  })
  .optional();

/** The part of a Deployment's patch into which the stack merges its own fields. */
const podPatch = z.object({ containers: z.array(z.object({})).nullish() });
const mergedFields = z.object({ template: z.object({ spec: podPatch.nullish() }).nullish() }).optional();

const deploymentPatch = envoyPatch.superRefine((patch, context) => {
  for (const issue of mergedFields.safeParse(patch?.spec).error?.issues ?? [])
    context.addIssue({ ...issue, path: ["spec", ...issue.path] });
});

/** Settings of the Envoy Gateway that the stack installs. */
const envoyGateway = {
  /** Whether the load balancer sends a PROXY protocol header with the client's address. */
  proxyProtocol: z.boolean().optional(),
  /** Of Envoy's Service. Default: Local, which preserves the client's address. */
  externalTrafficPolicy: z.enum(["Local", "Cluster"]).optional(),
  /** Patches for the controller's chart. */
  controller: z.strictObject({ patches }).optional(),
  /** Strategic merge patches for the Service and the Deployment that the controller creates. */
  envoy: z.strictObject({ service: envoyPatch, deployment: deploymentPatch }).optional(),
};

const ownGateway = z
  .strictObject({ class: objectName.optional(), certificate, patches, ...envoyGateway })
  .superRefine((given, context) => {
    if (given.class === undefined) return;
    for (const key of Object.keys(envoyGateway).filter((key) => key in given))
      context.addIssue({
        code: "custom",
        path: [key],
        message: "omitted when class is set: it configures the Envoy Gateway that the stack installs",
      });
  });

/** Pulumi.yaml declares {} as the default of a setting that has none. */
const unsetIfEmpty = (value: unknown): unknown =>
  typeof value === "object" && value !== null && Object.keys(value).length === 0 ? undefined : value;

/**
 * A Gateway that is made, by the controller of a class or by one that is installed for it, or one that is there. {}, which
 * Pulumi.yaml has, is none.
 */
export const gateway = z.preprocess(
  unsetIfEmpty,
  z
    .union([
      ownGateway,
      z.strictObject({ name: objectName, namespace: namespaceName, listener: objectName.optional() }),
    ])
    .optional(),
);
type GatewaySettings = z.output<typeof gateway>;
export type CertificateSettings = z.output<typeof certificate>;

/** Whether services speak TLS with each other: with certificates of this stack's, or of a ClusterIssuer that is there. */
export const internalTls = z.preprocess(
  unsetIfEmpty,
  z
    .union([z.stringbool({ truthy: ["true"], falsy: ["false"] }), z.strictObject({ issuer: objectName })])
    .optional(),
);

/** The GatewayClass of the controller that the stack installs. */
export const gatewayClass = "genestack";

/** Whether the cluster has nothing that makes Gateways, or nothing that is to be used. */
export const installsGateway = (gateway: GatewaySettings): boolean =>
  gateway !== undefined && "certificate" in gateway && gateway.class === undefined;

/** Whether cert-manager is installed: who names an issuer has it. */
export const installsCertManager = (settings: {
  gateway?: GatewaySettings;
  internalTls?: z.output<typeof internalTls>;
}): boolean => settings.internalTls === true || certificateNeedsManager(settings.gateway);

const certificateNeedsManager = (gateway: GatewaySettings): boolean =>
  gateway !== undefined &&
  "certificate" in gateway &&
  ("acme" in gateway.certificate || "authority" in gateway.certificate);
