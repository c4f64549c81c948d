import { isDeepStrictEqual } from "node:util";
import { isObject, type Json } from "../../components/chart/json";
import { groupOf, type KubeObject, lastingName, WORKLOADS } from "../../components/chart/object";

/** An object that would not be what it is: new where there is no `before`, gone where there is no `after`. */
export interface Change {
  before?: KubeObject;
  after?: KubeObject;
  /** Whether it stays in the cluster when the stack lets it go. */
  retained?: boolean;
}

/** What differs between two states of a stack. */
export interface Difference {
  changes: Change[];
  /** Services whose programs run in one of them only. */
  added: string[];
  removed: string[];
  /** Settings that differ, and were left out of both for want of the stack's key. */
  encrypted?: string[];
}

/** A change that reverting the setting does not undo, or the removal of such a setting. */
export interface LastingChange {
  /** An option, a setting or an object. */
  what: string;
  stays: string;
}

/** An object of a stack. */
export interface StackObject {
  object: KubeObject;
  retained?: boolean;
  /** Whether the update applies it even if it looks the same: a secret has changed, or it never became ready. */
  isUpdated?: boolean;
}

/** What Pulumi's previews have in the place of what is known only once it is done. */
const unknown = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

export function differenceOf(before: StackObject[], after: StackObject[]): Difference {
  const [old, now] = [before, after].map((objects) => programsOf(objects));
  return {
    changes: changesOf(before, after),
    added: now!.filter((service) => !old!.includes(service)),
    removed: old!.filter((service) => !now!.includes(service)),
  };
}

const programsOf = (objects: StackObject[]): string[] => [
  ...new Set(objects.flatMap(({ object }) => (WORKLOADS.has(object.kind) ? serviceOf(object) : []))),
];

/** The service or server that an object is a part of. */
export const serviceOf = ({ metadata: { labels = {}, name } }: KubeObject): string =>
  labels["app.kubernetes.io/instance"] ?? labels["app.kubernetes.io/name"] ?? name;

/** The objects that differ. What has a hash in its name is the same object under another one. */
function changesOf(before: StackObject[], after: StackObject[]): Change[] {
  const old = new Map(before.map((one) => [keyOf(one.object), one]));
  const now = new Map(after.map((one) => [keyOf(one.object), one]));
  return [...new Set([...old.keys(), ...now.keys()])].sort().flatMap((key) => {
    const [was, is] = [old.get(key), now.get(key)];
    if (was && is && !is.isUpdated && isSame(was.object, is.object)) return [];
    return { before: was?.object, after: is?.object, retained: was?.retained };
  });
}

const keyOf = (object: KubeObject): string =>
  [groupOf(object), object.kind, object.metadata.namespace, lastingName(object)].join("/");

const isSame = (one: KubeObject, other: KubeObject): boolean =>
  isDeepStrictEqual(known(one, other), known(other, one));

/** A value without what is unknown in another one: that may as well be the same. */
function known(value: Json | undefined, other: Json | undefined): Json | undefined {
  if (value === unknown || other === unknown) return undefined;
  if (Array.isArray(value))
    return value.map((item, index) => known(item, Array.isArray(other) ? other[index] : undefined) ?? null);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, item]): [string, Json][] => {
      const found = known(item, isObject(other) ? other[key] : undefined);
      return found === undefined ? [] : [[key, found]];
    }),
  );
}
