import { isDeepStrictEqual } from "node:util";

/** A tree of fields. A key is `f:NAME`, `k:KEYS` or `v:VALUE` of a list's item, or `.` for the parent itself. */
export interface FieldSet {
  [key: string]: FieldSet;
}

/** An entry of `metadata.managedFields`: the fields that one client was the last to set. */
export interface FieldManager {
  manager: string;
  time: string;
  fieldsV1?: FieldSet;
}

export const managersOf = ({ metadata }: { metadata: object }): FieldManager[] =>
  (metadata as { managedFields?: FieldManager[] }).managedFields ?? [];

export const isPulumi = ({ manager }: FieldManager): boolean => manager.startsWith("pulumi-kubernetes");

export interface FieldDifference {
  /** As in `spec.template.spec.containers[api].image`. */
  path: string;
  value: unknown;
  otherValue: unknown;
  /** Gives the object the other one's value, or removes the field. */
  overwrite: () => void;
}

type Node = Record<string, unknown> | unknown[];

/** Those of the fields of `object` in which `other` differs. A part that `other` lacks as a whole counts once. */
export function differencesIn(fields: FieldSet, object: Node, other?: Node, path = ""): FieldDifference[] {
  return Object.entries(fields).flatMap(([key, below]): FieldDifference[] => {
    const [value, otherValue] = [childOf(object, key), childOf(other, key)];
    if (value === undefined) return [];
    const childPath = path + labelOf(key, path);
    const isWhole = Object.keys(below).length === 0 || ("." in below && otherValue === undefined);
    if (!isWhole) return differencesIn(below, value as Node, otherValue as Node, childPath);
    if (isDeepStrictEqual(value, otherValue)) return [];
    return [{ path: childPath, value, otherValue, overwrite: () => setChild(object, key, otherValue) }];
  });
}

function childOf(node: Node | undefined, key: string): unknown {
  if (!node || key === ".") return undefined;
  if (!Array.isArray(node)) return node[key.slice(2)];
  const wanted: unknown = JSON.parse(key.slice(2));
  if (key.startsWith("v:")) return node.find((item) => item === wanted);
  // A manifest can omit a key that has a default, such as a port's protocol.
  const keys = Object.entries(wanted as object);
  return (node as Record<string, unknown>[]).find((item) =>
    keys.every(([name, value]) => (item[name] ?? value) === value),
  );
}

function setChild(node: Node, key: string, value: unknown): void {
  if (!Array.isArray(node)) node[key.slice(2)] = value;
  else node.splice(node.indexOf(childOf(node, key)), 1, ...(value === undefined ? [] : [value]));
}

function labelOf(key: string, path: string): string {
  if (key.startsWith("f:")) return (path && ".") + key.slice(2);
  const keys: unknown = JSON.parse(key.slice(2));
  return `[${key.startsWith("v:") ? String(keys) : Object.values(keys as object).join("/")}]`;
}
