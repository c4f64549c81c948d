import type * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../settings/schema";
import type { JsonObject, KubeObject } from "../chart";
import { groupOf } from "../chart/object";
import { changed, mariadbGroup, pathOfPods } from "../chart/pod-fields";

/** Name of the Secret, in every namespace of the cloud. */
export const pullSecretName = "image-registry";

/** What pods that others make are to pull images with: the Secret's name, where the registry asks for a log-in. */
export const pullSecretFor = ({ imageRegistryLogin }: Settings): string | undefined =>
  imageRegistryLogin.username === undefined ? undefined : pullSecretName;

/** The log-in to the registry of all images, as nodes read it; undefined where it asks for none. */
export function pullSecret(namespace: string, settings: Settings): KubeObject | undefined {
  const { username, password } = settings.imageRegistryLogin;
  if (username === undefined || password === undefined) return undefined;
  const [host = ""] = settings.imageRegistry.split("/");
  const auth = Buffer.from(`${username}:${password}`).toString("base64");
  // Docker Hub is the one registry whose log-in has another name than its images.
  const server = host === "docker.io" ? "https://index.docker.io/v1/" : host;
  return {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: pullSecretName, namespace, labels: { "app.kubernetes.io/part-of": "genestack" } },
    type: "kubernetes.io/dockerconfigjson",
    stringData: {
      ".dockerconfigjson": JSON.stringify({ auths: { [server]: { username, password, auth } } }),
    },
  };
}

/** The object, whose pods pull their images with the Secret; one that makes no pods stays as it is. */
export function withPullSecret(object: KubeObject): KubeObject {
  const path = pathOfPods(object);
  return path ? (changed(object, path, addSecret) as KubeObject) : object;
}

/**
 * Has all pods of a cloud pull their images with the Secret, where there is one. On the component that all objects are
 * children of.
 */
export const pullImages =
  ({ imageRegistryLogin }: Settings): pulumi.ResourceTransformation =>
  ({ type, props, opts }) => {
    if (!type.startsWith("kubernetes:") || props.kind === undefined) return undefined;
    const object = props as KubeObject;
    // Mariadb-operator refuses another list for what is there. docs/configure/images.md says what a database does without it.
    const fixed = groupOf(object) === mariadbGroup ? ["spec.imagePullSecrets"] : [];
    return {
      props: imageRegistryLogin.username === undefined ? object : withPullSecret(object),
      opts: { ...opts, ignoreChanges: [...(opts.ignoreChanges ?? []), ...fixed] },
    };
  };

/** Beside those that a patch has named. */
function addSecret(spec: JsonObject): JsonObject {
  const named = (spec.imagePullSecrets ?? []) as { name: string }[];
  if (named.some(({ name }) => name === pullSecretName)) return spec;
  return { ...spec, imagePullSecrets: [...named, { name: pullSecretName }] };
}
