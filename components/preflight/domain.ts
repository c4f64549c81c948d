import type { Kubectl } from "../../lib/kubectl";
import type { Settings } from "../../settings/schema";
import type { KubeObject } from "../chart";
import type { Cluster } from "./cluster";
import type { Finding } from "./finding";
import { isReady } from "./scheduling";

/** A kubelet is reached through the API server, which may hang on it. */
const kubeletTimeout = "--request-timeout=2.5s";

/** The kubelet's clusterDomain and the zones of CoreDNS. Either may be hidden from us, so neither is required. */
export async function readClusterDomains(kubectl: Kubectl, nodes: Promise<KubeObject[]>): Promise<string[]> {
  const ofKubelet = async (): Promise<string[]> => {
    const node = (await nodes).find(isReady);
    if (!node) return [];
    const answer = await kubectl(
      "get",
      `--raw=/api/v1/nodes/${node.metadata.name}/proxy/configz`,
      kubeletTimeout,
    );
    const { kubeletconfig } = JSON.parse(answer) as { kubeletconfig: { clusterDomain?: string } };
    return kubeletconfig.clusterDomain ? [kubeletconfig.clusterDomain] : [];
  };
  const found = await Promise.all([
    ofKubelet().catch(() => []),
    // Distributions name the ConfigMap differently.
    kubectl(
      "get",
      "configmaps",
      "--namespace=kube-system",
      "--output=jsonpath={.items[*].data.Corefile}",
    ).then(zonesOf, () => []),
  ]);
  return [...new Set(found.flat().map((domain) => domain.replace(/\.$/, "")))];
}

/** Forward zones of the plugin `kubernetes` in a Corefile: https://coredns.io/plugins/kubernetes/ */
export const zonesOf = (corefile: string): string[] =>
  [...corefile.matchAll(/^\s*kubernetes[ \t]+([^{#\n]*)/gm)]
    .flatMap(([, zones]) => zones!.trim().split(/\s+/))
    .filter((zone) => /^[a-z0-9.-]+$/.test(zone) && !/\.arpa\.?$/.test(zone));

/** MariaDB's operator, the gateway and live migration use fully qualified names. */
export function checkDomain(
  { domains = [] }: Pick<Cluster, "domains">,
  { clusterDomain }: Pick<Settings, "clusterDomain">,
): Finding[] {
  const [domain] = domains;
  if (domain === undefined || domains.includes(clusterDomain)) return [];
  return [
    {
      what: `the cluster domain is ${domain}, but genestack:clusterDomain is ${clusterDomain}`,
      remedy: `pulumi config set genestack:clusterDomain ${domain}`,
      blocks: "every update",
    },
  ];
}
