import type { z } from "zod";
import { isObject } from "../components/chart/json";
import { nearest } from "../lib/nearest";

export type Type = z.core.$ZodType;

export const definitionOf = (type: Type) => (type as z.core.$ZodTypes)._zod.def;

/** The forms that a setting can take: several for a union, otherwise one. */
export function variantsOf(type: Type): Type[] {
  const definition = definitionOf(type);
  if ("innerType" in definition) return variantsOf(definition.innerType);
  switch (definition.type) {
    case "lazy":
      return variantsOf(definition.getter());
    case "pipe":
      return variantsOf(definition.out);
    case "union":
      return definition.options.flatMap(variantsOf);
    default:
      return [type];
  }
}

/** Empty unless the type is an object with fixed keys. */
export function fieldsOf(type: Type): Map<string, Type> {
  const definition = definitionOf(type);
  return new Map(definition.type === "object" ? Object.entries(definition.shape) : []);
}

/** The variant that an invalid object or list was meant to be, if one fits better than all others. */
export function intendedVariant(type: Type, value: unknown): Type | undefined {
  const kinds = Array.isArray(value) ? ["array"] : isObject(value) ? ["object", "record"] : [];
  const candidates = variantsOf(type).filter((variant) => kinds.includes(definitionOf(variant).type));
  if (candidates.length <= 1) return candidates[0];
  const [best, second] = candidates
    .map((variant) => ({ variant, score: score(fieldsOf(variant), value as object) }))
    .sort((a, b) => b.score - a.score);
  return best?.score === second?.score ? undefined : best?.variant;
}

/** A discriminator, such as `type: s3`, decides. Otherwise known keys count, and misspelled ones less. */
function score(fields: Map<string, Type>, value: object): number {
  let sum = 0;
  for (const [key, item] of Object.entries(value)) {
    const field = fields.get(key);
    if (field && definitionOf(field).type === "literal" && field._zod.values?.has(item)) return Infinity;
    sum += field ? 2 : nearest(key, fields.keys(), 1).length;
  }
  return sum;
}

/** The value at a path, and the type that it must have. */
export function descend(
  type: Type | undefined,
  value: unknown,
  [key, ...rest]: PropertyKey[],
): { type?: Type; value: unknown } {
  if (key === undefined) return { type, value };
  const variant = type && intendedVariant(type, value);
  const item = (value as Record<PropertyKey, unknown> | undefined)?.[key];
  return descend(variant && itemType(variant, String(key)), item, rest);
}

function itemType(type: Type, key: string): Type | undefined {
  const definition = definitionOf(type);
  switch (definition.type) {
    case "array":
      return definition.element;
    case "record":
      return definition.valueType;
    case "object":
      return fieldsOf(type).get(key) ?? definition.catchall;
    default:
      return undefined;
  }
}
