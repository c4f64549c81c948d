import { find, type Kubectl, list, readJson } from "../../lib/kube/client";
import { isDown, isOurs, type KubeObject } from "../../lib/kube/objects";

export async function readVersion(kubectl: Kubectl): Promise<{ major: number; minor: number }> {
  const { major, minor } = await readJson<{ major: string; minor: string }>(kubectl, [
    "get",
    "--raw=/version",
  ]);
  // Some providers add a plus sign.
  return { major: parseInt(major), minor: parseInt(minor) };
}

export async function readApis(kubectl: Kubectl): Promise<string[]> {
  const { groups } = await readJson<{ groups: { name: string }[] }>(kubectl, ["get", "--raw=/apis"]);
  return groups.map(({ name }) => name);
}

/** kubectl exits with 1 for a "no". */
export const mayManage = (kubectl: Kubectl): Promise<boolean> =>
  kubectl(["auth", "can-i", "*", "*", "--all-namespaces"]).then(
    (answer) => answer.trim() === "yes",
    () => false,
  );

/** The Service `kubernetes` always has the cluster's primary IP family. It may be hidden from us, so it is not required. */
export const readApiServiceIp = (kubectl: Kubectl): Promise<string> =>
  list(kubectl, "services", "--namespace=default", "--field-selector=metadata.name=kubernetes").then(
    ([service]) => service?.spec.clusterIP ?? "",
    () => "",
  );

export async function readPrometheusOperator(kubectl: Kubectl): Promise<"ours" | "another" | undefined> {
  const crd = await find(kubectl, "crds", "prometheuses.monitoring.coreos.com");
  return crd && (isOurs(crd) ? "ours" : "another");
}

/** A kubelet is reached through the API server, which may hang on it. */
const kubeletSeconds = 3;

/** The kubelet's clusterDomain and the zones of CoreDNS. Either may be hidden from us, so neither is required. */
export async function readClusterDomains(kubectl: Kubectl, nodes: Promise<KubeObject[]>): Promise<string[]> {
  const ofKubelet = async (): Promise<string[]> => {
    const node = (await nodes).find((one) => !isDown(one));
    if (!node) return [];
    const answer = await kubectl(["get", `--raw=/api/v1/nodes/${node.metadata.name}/proxy/configz`], {
      timeout: kubeletSeconds,
    });
    const { kubeletconfig } = JSON.parse(answer) as { kubeletconfig: { clusterDomain?: string } };
    return kubeletconfig.clusterDomain ? [kubeletconfig.clusterDomain] : [];
  };
  const found = await Promise.all([
    ofKubelet().catch(() => []),
    // Distributions name the ConfigMap differently.
    list(kubectl, "configmaps", "--namespace=kube-system").then(
      (configMaps) => configMaps.flatMap(({ data }) => zonesOf(data?.Corefile ?? "")),
      () => [],
    ),
  ]);
  return [...new Set(found.flat().map((domain) => domain.replace(/\.$/, "")))];
}

/** Forward zones of the plugin `kubernetes` in a Corefile: https://coredns.io/plugins/kubernetes/ */
export const zonesOf = (corefile: string): string[] =>
  [...corefile.matchAll(/^\s*kubernetes[ \t]+([^{#\n]*)/gm)]
    .flatMap(([, zones]) => zones!.trim().split(/\s+/))
    .filter((zone) => /^[a-z0-9.-]+$/.test(zone) && !/\.arpa\.?$/.test(zone));
