import { type Kubectl, list } from "../../lib/kube/client";
import { isReady, type KubeObject } from "../../lib/kube/objects";

export const certManagerApi = "cert-manager.io";

/** Labels of its controller: deploy/charts/cert-manager/templates/deployment.yaml in its source. */
const controller = "--selector=app.kubernetes.io/name=cert-manager,app.kubernetes.io/component=controller";

export const readCertManagers = async (kubectl: Kubectl): Promise<string[]> =>
  (await list(kubectl, "deployments", "--all-namespaces", controller)).map(
    ({ metadata }) => metadata.namespace!,
  );

export const readIssuers = (kubectl: Kubectl): Promise<KubeObject[]> =>
  list(kubectl, "clusterissuers.cert-manager.io,issuers.cert-manager.io");

export async function readPendingCertificates(kubectl: Kubectl): Promise<Record<string, string>> {
  const [certificates, challenges] = await Promise.all([
    list(kubectl, "certificates.cert-manager.io"),
    list(kubectl, "challenges.acme.cert-manager.io"),
  ]);
  return pendingCertificates(certificates, challenges);
}

/** What an authority is still to see of a name says more than the certificate that waits for it. */
export function pendingCertificates(
  certificates: KubeObject[],
  challenges: KubeObject[],
): Record<string, string> {
  const unseen = challenges.find(({ status }) => status?.state !== "valid" && status?.reason);
  const pending = certificates.flatMap(({ metadata, spec, status }) => {
    if (isReady({ status })) return [];
    const conditions: { type: string; status: string; message: string }[] = status?.conditions ?? [];
    const names: string[] = spec.dnsNames ?? [];
    const failed = conditions.find(({ type, status }) => type === "Issuing" && status === "False");
    const reason = names.includes(unseen?.spec.dnsName)
      ? `${unseen!.spec.dnsName}: ${unseen!.status.reason}`
      : (failed ?? conditions[0])?.message;
    return [[metadata.name, reason ?? "cert-manager has not started on it"]];
  });
  return Object.fromEntries(pending) as Record<string, string>;
}
