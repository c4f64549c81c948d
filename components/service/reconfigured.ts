import { isDeepStrictEqual } from "node:util";
import type { JsonObject } from "../chart/json";
import { identity, type KubeObject, podSpec, podTemplate } from "../chart/object";

/** The components whose processes may behave differently after patches. Scheduling and resources do not count. */
export function reconfiguredComponents(rendered: KubeObject[], patched: KubeObject[]): string[] {
  const before = new Map(rendered.map((object) => [identity(object), inputsOf(object, rendered)]));
  return patched.flatMap((object) => {
    const inputs = inputsOf(object, patched);
    return inputs && !isDeepStrictEqual(inputs, before.get(identity(object))) ? inputs.component : [];
  });
}

/** What configures an object's pods, if it has any. */
function inputsOf(object: KubeObject, all: KubeObject[]) {
  const metadata = podTemplate(object)?.metadata as KubeObject["metadata"] | undefined;
  const component = metadata?.labels?.["app.kubernetes.io/component"];
  if (!component) return undefined;

  const { containers = [], initContainers = [], volumes } = podSpec(object) ?? {};
  const processes = ([containers, initContainers].flat() as JsonObject[]).map((container) => ({
    ...container,
    resources: undefined,
  }));
  const references = JSON.stringify([processes, volumes]);
  const files = all
    .filter(({ kind, metadata: { name } }) => kind === "ConfigMap" && references.includes(`"${name}"`))
    .map(({ data, binaryData }) => [data, binaryData]);
  // Webhooks, such as Vault's, inject configuration by annotation.
  return { component, processes, volumes, files, annotations: metadata?.annotations };
}
