import type { Json } from "../chart/json";

/** Fields of a schema that hold values, where `description` is a name like any other. */
const values = ["default", "enum", "example"];

/**
 * A schema without its descriptions: Pulumi writes its whole state before and after each step, with three copies of every
 * definition, which are half of it.
 */
export function undescribed(schema: Json): Json {
  if (Array.isArray(schema)) return schema.map(undescribed);
  if (typeof schema !== "object" || schema === null) return schema;
  return Object.fromEntries(
    Object.entries(schema)
      .filter(([key, value]) => key !== "description" || typeof value !== "string")
      .map(([key, value]) => [key, values.includes(key) ? value : undescribed(value)]),
  );
}
