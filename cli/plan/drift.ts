import { identity, lastingName } from "../../components/chart/object";
import { cloudType } from "../../components/cluster/deployed";
import { manualChanges } from "../../components/live/manual-changes";
import { kubectl, readJson } from "../../lib/kube/client";
import { KubeError } from "../../lib/kube/error";
import { differencesIn, isPulumi, managersOf } from "../../lib/kube/managed-fields";
import type { KubeObject } from "../../lib/kube/objects";
import { readDeployment } from "../update/target";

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
export async function readDrift(stack: string): Promise<Drift[]> {
  const recorded = await readRecorded(stack);
  if (recorded.length === 0) return [];
  try {
    const live = await readLive(recorded.map(({ outputs }) => outputs));
    return recorded.flatMap((one) => driftOf(one, live.get(identity(one.outputs))) ?? []);
  } catch (error) {
    if (!(error instanceof KubeError)) throw error;
    console.error(`warning: the plan does not list changes by hand: ${error.message}`);
    return [];
  }
}

/** Not the Secrets, whose values the state encrypts, nor the objects of which the stack only sets some fields. */
async function readRecorded(stack: string): Promise<Recorded[]> {
  const { resources = [] } = (await readDeployment(stack)) ?? {};
  return resources
    .filter(({ urn, type }) => urn.includes(cloudType) && /^kubernetes:(?!.*(:Secret|Patch)$)/.test(type))
    .filter(({ inputs, outputs }) => inputs && outputs?.metadata) as unknown as Recorded[];
}

async function readLive(objects: KubeObject[]): Promise<Map<string, KubeObject>> {
  const items = objects.map(({ apiVersion, kind, metadata: { name, namespace } }) => ({
    apiVersion,
    kind,
    metadata: { name, namespace },
  }));
  const found = await readJson<KubeObject | undefined>(
    kubectl,
    // The empty namespace lets each object name its own.
    ["get", "--filename=-", "--namespace=", "--ignore-not-found", "--show-managed-fields", "--output=json"],
    { input: JSON.stringify({ apiVersion: "v1", kind: "List", items }) },
  );
  return new Map(((found?.items ?? []) as KubeObject[]).map((object) => [identity(object), object]));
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
