import type { KubeObject } from "../../lib/kube/objects";
import { didYouMean } from "../../lib/nearest";
import type { Spec } from "../../settings/footprints";
import type { Settings } from "../../settings/schema";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

type Given = Pick<Facts, "issuers" | "claims">;

/** An issuer of the cluster's own cert-manager that a setting names. */
interface IssuerReference {
  setting: string;
  kind: string;
  name: string;
}

function gatewayIssuerOf({ gateway }: Settings): IssuerReference | undefined {
  if (!gateway || !("certificate" in gateway) || !("issuer" in gateway.certificate)) return undefined;
  const { kind, issuer: name } = gateway.certificate;
  return { setting: "genestack:gateway.certificate.issuer", kind, name };
}

const internalIssuerOf = ({ internalTls }: Settings): IssuerReference | undefined =>
  typeof internalTls === "object"
    ? { setting: "genestack:internalTls.issuer", kind: "ClusterIssuer", name: internalTls.issuer }
    : undefined;

export const namesIssuer = (settings: Settings): boolean =>
  Boolean(gatewayIssuerOf(settings) ?? internalIssuerOf(settings));

export function checkIssuers({ issuers, claims }: Given, settings: Settings): Finding[] {
  if (!issuers) return [];
  const [forGateway, forInternal] = [gatewayIssuerOf(settings), internalIssuerOf(settings)];
  const findings: Finding[] = [];
  // The Gateway keeps its certificate, and a patch may name another issuer.
  if (forGateway && !find(issuers, forGateway))
    findings.push({ ...missing(issuers, forGateway), blocks: "nothing", warnsAlways: true });
  const problem = forInternal && internalProblem(issuers, forInternal);
  // Not "every update": a program may create the issuer as a dependency of the cloud.
  if (problem)
    findings.push({ ...problem, blocks: claims.length === 0 ? "a first update" : "a later update" });
  return findings;
}

type Problem = Pick<Finding, "what" | "remedy">;

const find = (issuers: KubeObject[], { kind, name }: IssuerReference): KubeObject | undefined =>
  issuers.find((issuer) => issuer.kind === kind && issuer.metadata.name === name);

function missing(issuers: KubeObject[], { setting, kind, name }: IssuerReference): Problem {
  const names = issuers.filter((issuer) => issuer.kind === kind).map(({ metadata }) => metadata.name);
  return {
    what: `${setting} needs the ${kind} ${name}, which does not exist${didYouMean(name, names)}`,
    remedy: "create it, or correct the setting",
  };
}

/** By the field of an issuer's spec that selects its type. */
const unsuitable = {
  acme: "is an ACME issuer, for which cert-manager gives clients no CA certificate",
  selfSigned: "signs each certificate with its own key, so no service would trust another",
};

/** The update would replace working pods by ones that cannot start, or cannot connect. */
function internalProblem(issuers: KubeObject[], reference: IssuerReference): Problem | undefined {
  const issuer = find(issuers, reference);
  if (!issuer) return missing(issuers, reference);
  const [, reason] = Object.entries(unsuitable).find(([type]) => type in issuer.spec) ?? [];
  if (!reason) return undefined;
  return {
    what: `${reference.setting}: the ClusterIssuer ${reference.name} ${reason}`,
    remedy: "use an issuer with a CA, such as one of type ca: https://cert-manager.io/docs/configuration/ca",
  };
}

export const issuers = defineCheck({
  id: "issuers",
  ensures: "The issuers that the settings name exist, and are suitable",
  applies: ({ settings }: Spec) => namesIssuer(settings),
  needs: ["issuers", "claims"],
  run: (facts, { settings }: Spec) => checkIssuers(facts, settings),
});
