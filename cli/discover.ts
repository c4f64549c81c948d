import type { KubeObject } from "../components/chart/object";
import type { Probe } from "../components/service/definition";
import { UserError } from "../lib/error";
import { kubectl, list } from "../lib/kube/client";
import { apiPorts } from "../releases/services";
import { services } from "../settings/services";
import type { ScriptPod } from "./script-pod";

/** An API has a service type, and a dashboard a URL. */
type Target = Probe & { service: string; type?: string; url?: string };

/** What a command learns from the cluster, so that it needs neither the stack file nor its state. */
interface RunningCloud extends Pick<ScriptPod, "image" | "placement"> {
  authUrl: string;
  targets: Target[];
  hasVolumeBackend: boolean;
  /** PEM certificates of the cloud's own CAs. */
  cas: string[];
}

export const adminPassword = {
  name: "ADMIN_PASSWORD",
  valueFrom: { secretKeyRef: { name: "keystone-admin", key: "password" } },
};

export async function discover(isInternal: boolean): Promise<RunningCloud> {
  const hasRoutes = (await kubectl(["api-versions"])).includes("gateway.networking.k8s.io/");
  const objects = await list(
    kubectl,
    `deployments,statefulsets${hasRoutes ? ",httproutes.gateway.networking.k8s.io" : ""}`,
    "--selector=app.kubernetes.io/part-of=genestack",
  );
  const find = (kind: string, name: string): KubeObject | undefined =>
    objects.find((object) => object.kind === kind && object.metadata.name === name);
  const keystone = find("Deployment", "keystone-api")?.spec.template.spec;
  if (!keystone)
    throw new UserError("this cluster has no cloud: the Deployment openstack/keystone-api is missing", {
      remedy: "check KUBECONFIG, or run `pulumi up` first",
    });
  const { nodeSelector, tolerations, imagePullSecrets } = keystone;
  const { containers, volumes } = keystone as Record<
    "containers" | "volumes",
    { name: string; image: string }[]
  >;
  const scheme = volumes.some(({ name }) => name === "internal-tls") ? "https" : "http";
  const internalUrl = (name: string, port: number): string => `${scheme}://${name}.openstack.svc:${port}`;
  const targets = services.flatMap(({ name: service, endpoints }) =>
    Object.entries(endpoints).flatMap(([workload, { type, port, probe }]): Target[] => {
      const name = `${service}-${workload}`;
      if (!probe || !(find("Deployment", name) ?? find("StatefulSet", name))) return [];
      if (type) return [{ ...probe, service, type }];
      const host: string | undefined = find("HTTPRoute", name)?.spec.hostnames[0];
      return [{ ...probe, service, url: host && !isInternal ? `https://${host}` : internalUrl(name, port) }];
    }),
  );
  return {
    image: containers.find(({ name }) => name === "api")!.image,
    placement: { nodeSelector, tolerations, imagePullSecrets },
    authUrl: `${internalUrl("keystone-api", apiPorts.keystone)}/v3`,
    targets,
    hasVolumeBackend: objects.some(({ metadata }) => metadata.name.startsWith("cinder-volume-")),
    cas: await readCas(),
  };
}

async function readCas(): Promise<string[]> {
  const flags = ["--field-selector=type=kubernetes.io/tls", "--output=jsonpath={.items[*].data.ca\\.crt}"];
  const encoded = (await kubectl(["get", "secrets", ...flags])).match(/\S+/g);
  return [...new Set(encoded)].map((text) => Buffer.from(text, "base64").toString());
}
