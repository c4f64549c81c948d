import { X509Certificate } from "node:crypto";
import { hostsOf } from "../../settings/addresses";
import type { Spec } from "../../settings/footprints";
import { gatewayClass, installsCertManager } from "../../settings/gateway";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

type Given = Pick<
  Facts,
  "apis" | "gatewayClasses" | "certManagers" | "servedSecrets" | "certificates" | "pendingCertificates"
>;

/** What names need: something that makes Gateways, and certificates. */
export function checkGatewayNeeds(cluster: Given, settings: Settings): Finding[] {
  return [
    ...checkGateway(cluster, settings),
    ...(installsCertManager(settings) ? checkCertManager(cluster) : []),
    ...(typeof settings.internalTls === "object" ? checkIssuer(cluster, "genestack:internalTls.issuer") : []),
    ...checkPending(cluster, settings),
  ];
}

/** One that nobody gives is no reason to stop an update: it may be what brings it. */
const checkPending = ({ pendingCertificates }: Given, { domain }: Settings): Finding[] =>
  Object.entries(pendingCertificates).map(([name, reason]) => ({
    what: `certificate ${name} has not been issued yet: ${reason}`,
    remedy:
      `point the DNS record *.${domain} at the gateway, so that the CA can reach it; cert-manager retries automatically, ` +
      `and \`kubectl describe certificate ${name} -n openstack\` has the details`,
    blocks: "nothing",
  }));

function checkGateway(cluster: Given, settings: Settings): Finding[] {
  const { gateway } = settings;
  if (!gateway) return [];
  if ("name" in gateway) return hasApi(cluster) ? [] : [noApi];
  const { certificate } = gateway;
  return [
    ...checkClass(cluster, gateway.class),
    ...("secret" in certificate
      ? checkServedCertificate(certificate.secret, cluster, hostsOf(settings))
      : "issuer" in certificate
        ? checkIssuer(cluster, "genestack:gateway.certificate.issuer")
        : []),
    ...("authority" in certificate && certificate.authority.secret !== undefined
      ? checkCertificate(certificate.authority.secret, cluster.certificates, [])
      : []),
  ];
}

const checkIssuer = ({ apis }: Given, setting: string) =>
  apis.includes("cert-manager.io") ? [] : [noIssuer(setting)];

/** Two would both make what each certificate asks for. Ours is in the namespace of the operators. */
function checkCertManager({ certManagers }: Given): Finding[] {
  const other = certManagers.find((namespace) => namespace !== "operators");
  if (other === undefined) return [];
  return [
    {
      what: `cert-manager already runs in the namespace ${other}, and this stack would install a second one`,
      remedy:
        "create an issuer (https://cert-manager.io/docs/configuration), and set { issuer: NAME } in " +
        "genestack:gateway.certificate and genestack:internalTls",
      blocks: "every update",
    },
  ];
}

const hasApi = ({ apis }: Given) => apis.includes("gateway.networking.k8s.io");

const noApi: Finding = {
  what: "genestack:gateway refers to an existing Gateway or GatewayClass, but the Gateway API is not installed",
  remedy:
    "install an implementation (https://gateway-api.sigs.k8s.io/implementations), or omit class and name to install Envoy Gateway",
  blocks: "every update",
};

const noIssuer = (setting: string): Finding => ({
  what: `${setting} needs cert-manager, which is not installed`,
  remedy:
    "install it (https://cert-manager.io/docs/installation), or omit the issuer: certificate: { acme: {} } and " +
    "internalTls: true install it",
  blocks: "every update",
});

/** @param name of the class; undefined where Envoy Gateway is to be installed, whose class is ours */
function checkClass(cluster: Given, name: string | undefined): Finding[] {
  const classes = cluster.gatewayClasses.join(", ");
  if (name !== undefined && !hasApi(cluster)) return [noApi];
  if (cluster.gatewayClasses.includes(name ?? gatewayClass) || (name === undefined && !classes)) return [];
  return name === undefined
    ? [
        {
          what: `the cluster already has the GatewayClasses ${classes}`,
          remedy:
            "set genestack:gateway.class to one of them, unless this stack may replace the Gateway API CRDs",
          blocks: "nothing",
          // A running cloud may add the gateway. Once its class exists, there is no finding.
          warnsAlways: true,
        },
      ]
    : [
        {
          what: `GatewayClass ${name} does not exist`,
          remedy: `set genestack:gateway.class to an existing one: ${classes || "none yet"}`,
          blocks: "every update",
        },
      ];
}

/** The Gateway would switch to an unusable certificate at once, and its update would succeed. */
function checkServedCertificate(secret: string, cluster: Given, hosts: string[]): Finding[] {
  const { certificates, servedSecrets } = cluster;
  const findings = checkCertificate(secret, certificates, hosts);
  const isUsable = (name: string): boolean =>
    hosts.some((host) => checkCertificate(name, certificates, [host]).length === 0);
  const isOutage = servedSecrets.some(isUsable) && !isUsable(secret);
  return isOutage ? findings.map((finding) => ({ ...finding, blocks: "a later update" })) : findings;
}

function checkCertificate(secret: string, certificates: Facts["certificates"], hosts: string[]): Finding[] {
  const pem = certificates[secret];
  if (pem === undefined)
    return [
      {
        what: `the namespace openstack has no Secret ${secret} of type kubernetes.io/tls`,
        remedy: `kubectl create secret tls ${secret} -n openstack --cert=FILE --key=FILE`,
        blocks: "nothing",
        warnsAlways: true,
      },
    ];
  return faultsOf(pem, hosts).map((fault) => ({
    what: `the certificate in the Secret ${secret} ${fault}`,
    remedy: "replace the certificate in the Secret",
    blocks: "nothing",
    warnsAlways: true,
  }));
}

function faultsOf(pem: string, hosts: string[]): string[] {
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(pem);
  } catch {
    return ["cannot be read"];
  }
  const { validTo } = certificate;
  const others = hosts.filter((host) => certificate.checkHost(host) === undefined);
  return [
    ...(Date.parse(validTo) < Date.now() ? [`expired on ${validTo}`] : []),
    ...(others.length > 0 ? [`is not valid for ${others.join(", ")}`] : []),
  ];
}

export const gateway = defineCheck({
  id: "gateway",
  ensures: "The gateway has its controller, class and certificate",
  needs: ["apis", "gatewayClasses", "certManagers", "servedSecrets", "certificates", "pendingCertificates"],
  run: (facts, { settings }: Spec) => checkGatewayNeeds(facts, settings),
});
