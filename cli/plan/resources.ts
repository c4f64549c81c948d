import { isDeepStrictEqual } from "node:util";
import type { KubeObject } from "../../components/chart/object";
import { type Resources, resourcesFile } from "../../components/resources/settings";
import type { Change, LastingChange } from "./changes";

type Kind = keyof Resources;
type Fields = Record<string, unknown>;

/** A change of `genestack:resources`. */
export interface ResourceChange {
  kind: Kind;
  name: string;
  /** With `release`, the resource stays, and the stack no longer manages it. */
  action: "create" | "update" | "delete" | "release";
  fields: { field: string; from: unknown; to: unknown }[];
}

const nouns: Record<Kind, string> = {
  flavors: "flavor",
  images: "image",
  networks: "network",
  volumeTypes: "volume type",
  aggregates: "aggregate",
  projects: "project",
};

const declaredIn = (object?: KubeObject): Resources =>
  JSON.parse((object?.kind === "ConfigMap" && object.data?.[resourcesFile]) || "{}");

export function resourceChangesIn(change: Change): ResourceChange[] {
  const [before, after] = [declaredIn(change.before), declaredIn(change.after)];
  return (Object.keys(nouns) as Kind[]).flatMap((kind) => {
    const old = new Map<string, Fields>(Object.entries(before[kind] ?? {}));
    const now = new Map<string, Fields>(Object.entries(after[kind] ?? {}));
    const removal = after[kind] && kind !== "projects" ? "delete" : "release";
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((name): ResourceChange[] => {
      if (!old.has(name)) return [{ kind, name, action: "create", fields: [] }];
      if (!now.has(name)) return [{ kind, name, action: removal, fields: [] }];
      const fields = changedFields(old.get(name), now.get(name), []);
      return fields.length > 0 ? [{ kind, name, action: "update", fields }] : [];
    });
  });
}

/** Fields that the stack does not reset when they are unset. */
const keptFields = /^(hosts|availabilityZone|subnets\..+\.allocationPools)$/;

/** The declarations in a change whose removal would keep, or now keeps, what they have created. */
export function lastingResourceChangesIn(change: Change): LastingChange[] {
  const [before, after] = [declaredIn(change.before), declaredIn(change.after)];
  const kinds = (Object.keys(nouns) as Kind[])
    .filter((kind) => kind !== "projects" && !before[kind] !== !after[kind])
    .map((kind) => ({
      what: `genestack:resources.${kind}`,
      stays: `without this key, the ${nouns[kind]}s stay; to delete them, set it to {}`,
    }));
  const single = resourceChangesIn(change).flatMap(({ kind, name, action, fields }) => {
    const what = `${nouns[kind]} ${name}`;
    if (kind === "projects" && action !== "update")
      return [{ what, stays: "once it is no longer declared, it stays with its quotas" }];
    return fields
      .filter(({ field, from, to }) => keptFields.test(field) && (from === undefined || to === undefined))
      .map(({ field }) => ({ what, stays: `once ${field} is unset, its last value stays` }));
  });
  return [...kinds, ...single];
}

const isMap = (value: unknown): value is Fields => typeof value === "object" && !Array.isArray(value);

function changedFields(from: unknown, to: unknown, path: string[]): ResourceChange["fields"] {
  if (isMap(from) && isMap(to))
    return Object.keys({ ...from, ...to }).flatMap((key) =>
      changedFields(from[key], to[key], [...path, key]),
    );
  return isDeepStrictEqual(from, to) ? [] : [{ field: path.join("."), from, to }];
}

export function resourceText({ kind, name, action, fields }: ResourceChange): string {
  const shown = (value: unknown): string => JSON.stringify(value) ?? "unset";
  const texts = {
    create: "create",
    update: fields.map(({ field, from, to }) => `${field} ${shown(from)} -> ${shown(to)}`).join(", "),
    delete: "delete, unless it is in use",
    release: "keep, but no longer manage",
  };
  return `${nouns[kind]} ${name}: ${texts[action]}`;
}
