import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { project } from "../../lib/paths";
import { schema, serviceNames } from "../../settings/schema";

export type JsonSchema = z.core.JSONSchema.JSONSchema;

/** An entry of settings/descriptions.yaml, or of a service's settings.yaml. */
export interface Description {
  description: string;
  example?: unknown;
  /** Path of its default in a footprint. */
  footprint?: string;
  /** Markdown, for a default that is neither in the schema nor in the footprint. */
  default?: string;
  /** Replaces the type that is derived from the schema. */
  type?: string;
  /** JSON Schema of values that are converted before the schema sees them. */
  alsoAccepts?: JsonSchema;
  /** Whether its keys are left out of the reference. */
  whole?: boolean;
}

/** One occurrence of a setting in the JSON Schema. A setting that several variants of a union have occurs once in each. */
export interface Setting {
  /** Such as `cinder.backends.NAME.pool`. */
  path: string;
  node: JsonSchema;
  isLeaf: boolean;
  /** Whether its parent is invalid without it. */
  isRequired: boolean;
  /** The variant that it belongs to, such as `rbd`. */
  variant?: string;
  /** Its key in `descriptions`. Undefined if it has none. */
  key?: string;
}

const descriptionFiles = [
  "settings/descriptions.yaml",
  ...serviceNames.map((name) => `components/openstack/${name}/settings.yaml`),
];

export const descriptions: Record<string, Description> = Object.assign(
  {},
  ...descriptionFiles.map((file) => parse(readFileSync(join(project, file), "utf8"))),
);

/** The schema of the settings as users write them, and every setting in it, parents first. */
export function readSchema(): { root: JsonSchema; settings: Setting[] } {
  const generated = z.toJSONSchema(schema, { io: "input", target: "draft-7" });
  // A tree without shared nodes, which callers may annotate.
  const root = JSON.parse(JSON.stringify(generated)) as JsonSchema;
  return { root, settings: settingsBelow(root, "") };
}

export const isService = (name: string): boolean => (serviceNames as string[]).includes(name);

function keyOf(path: string): string | undefined {
  const [first = "", ...rest] = path.split(".");
  const ofService = isService(first) && rest.length > 0 ? [["SERVICE", ...rest].join(".")] : [];
  return [path, ...ofService, `*.${rest.at(-1)}`].find((key) => key in descriptions);
}

export const variantsOf = (node: JsonSchema): JsonSchema[] =>
  (node.anyOf ?? node.oneOf)?.flatMap(variantsOf) ?? [node];

function settingsBelow(parent: JsonSchema, prefix: string): Setting[] {
  const variants = variantsOf(parent);
  return variants.flatMap(({ properties, additionalProperties, required = [] }) => {
    if (!properties)
      return typeof additionalProperties === "object"
        ? settingsBelow(additionalProperties, `${prefix}NAME.`)
        : [];
    const children = Object.entries(properties as Record<string, JsonSchema>);
    const variant = children.find(([, child]) => child.const !== undefined)?.[1].const?.toString();
    return children.flatMap(([name, node]): Setting[] => {
      const path = prefix + name;
      const key = keyOf(path);
      const below = key && descriptions[key]!.whole ? [] : settingsBelow(node, `${path}.`);
      // Among variants without a discriminator, any one will do.
      const isRequired = required.includes(name) && (variants.length === 1 || variant !== undefined);
      return [{ path, node, isLeaf: below.length === 0, isRequired, variant, key }, ...below];
    });
  });
}
