import { isDeepStrictEqual } from "node:util";
import type { KubeObject } from "../../components/chart/object";
import { type Resources, resourcesFile } from "../../components/resources/settings";
import type { Change } from "./changes";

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
