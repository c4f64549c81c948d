import { groupOf, identity, lastingName, versionOf } from "../../components/chart/object";
import { cloudType } from "../../components/cluster/deployed";
import { manualChanges } from "../../components/live/manual-changes";
import { type Kubectl, list } from "../../lib/kube/client";
import { KubeError } from "../../lib/kube/error";
import { differencesIn, isPulumi, managersOf } from "../../lib/kube/managed-fields";
import type { KubeObject } from "../../lib/kube/objects";
import type { RunResult } from "../../lib/run";
import type { Deployment } from "../update/target";

/** An object that is not as the stack's last update left it. Values are left out, because a person may have set a secret. */
export interface Drift {
  /** Kind and name. */
  object: string;
  isDeleted: boolean;
  /** Paths of the fields that differ. */
  fields: string[];
}

interface Recorded {
  inputs: KubeObject;
  outputs: KubeObject;
}

/** Warns of a cluster that cannot be read, because a plan needs none. */
export async function readDrift(state: Promise<RunResult>, kubectl: Kubectl): Promise<Drift[]> {
  const recorded = recordedIn(await state);
  if (recorded.length === 0) return [];
  try {
    const live = await readLive(
      recorded.map(({ outputs }) => outputs),
      kubectl,
    );
    return recorded.flatMap((one) => driftOf(one, live.get(identity(one.outputs))) ?? []);
  } catch (error) {
    if (!(error instanceof KubeError)) throw error;
    console.error(`warning: the plan does not list changes by hand: ${error.message}`);
    return [];
  }
}

/** Not the Secrets, nor the objects of which the stack only sets some fields. */
function recordedIn({ code, stdout }: RunResult): Recorded[] {
  // The preview says why.
  if (code !== 0) return [];
  const { resources = [] } = (JSON.parse(stdout) as { deployment: Deployment | null }).deployment ?? {};
  return resources
    .filter(({ urn, type }) => urn.includes(cloudType) && /^kubernetes:(?!.*(:Secret|Patch)$)/.test(type))
    .filter(({ inputs, outputs }) => inputs && outputs?.metadata) as unknown as Recorded[];
}

/** One request for each kind and namespace. */
async function readLive(objects: KubeObject[], kubectl: Kubectl): Promise<Map<string, KubeObject>> {
  const scopes = objects.map(
    (object) => `${object.kind}.${versionOf(object)}.${groupOf(object)} ${object.metadata.namespace ?? ""}`,
  );
  const lists = [...new Set(scopes)].map((scope) => {
    const [kind, namespace] = scope.split(" ");
    return list(kubectl, kind!, `--namespace=${namespace}`, "--show-managed-fields");
  });
  return new Map((await Promise.all(lists)).flat().map((object) => [identity(object), object]));
}

function driftOf({ inputs, outputs }: Recorded, live: KubeObject | undefined): Drift | undefined {
  const object = `${outputs.kind} ${lastingName(outputs)}`;
  if (!live) return { object, isDeleted: true, fields: [] };
  // The provider records their schemas with other keys, such as x_kubernetes_list_type.
  if (live.kind === "CustomResourceDefinition") return undefined;
  // Unlike the inputs, the outputs have the API server's notation, such as 500m for half a core.
  const overwritten = managersOf(outputs)
    .filter(isPulumi)
    .flatMap(({ fieldsV1 = {} }) => differencesIn(fieldsV1, outputs, live));
  const fields = [...new Set([...overwritten, ...manualChanges(live, inputs)].map(({ path }) => path))];
  return fields.length > 0 ? { object, isDeleted: false, fields } : undefined;
}
