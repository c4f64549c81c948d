import type { KubeObject } from "../../lib/kube/objects";
import { podSpec } from "../chart/object";

export interface SecretReference {
  secret: string;
  /** Empty for the whole Secret. */
  keys: string[];
}

interface Source {
  name?: unknown;
  secretName?: unknown;
  key?: unknown;
  items?: unknown;
  optional?: unknown;
}

/** The parts of a pod that can name a Secret: `env`, `envFrom`, volumes and projected sources. */
interface Holder {
  secretKeyRef?: Source;
  secretRef?: Source;
  secret?: Source;
}

/** The Secrets without which a pod does not start. It searches any JSON, because a patch holds only a part of a pod. */
export function secretReferences(value: unknown): SecretReference[] {
  if (typeof value !== "object" || value === null) return [];
  const holder: Holder = value;
  const source = holder.secretKeyRef ?? holder.secretRef ?? holder.secret;
  const secret = source?.secretName ?? source?.name;
  if (!source || typeof secret !== "string") return Object.values(value).flatMap(secretReferences);
  if (source.optional) return [];
  const entries: (Source | null)[] = Array.isArray(source.items) ? source.items : [source];
  const keys = entries.map((entry) => entry?.key).filter((key) => typeof key === "string");
  return [{ secret, keys }];
}

/** The checks ask for each Secret in turn. */
const known = new WeakMap<KubeObject, SecretReference[]>();

function referencesOf(object: KubeObject): SecretReference[] {
  if (!known.has(object)) known.set(object, secretReferences(podSpec(object)));
  return known.get(object)!;
}

/** Those of the objects whose pods need the Secret. */
export const readersOf = (name: string, objects: KubeObject[]): KubeObject[] =>
  objects.filter((object) => referencesOf(object).some(({ secret }) => secret === name));
