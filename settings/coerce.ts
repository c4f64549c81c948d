import { z } from "zod";
import { numberRemedy } from "../releases/catalogue/number-text";
import { definitionOf, type Type } from "./variants";

/**
 * A value as people write it, in the form that the schema takes, where its meaning is certain: `"4"` and `1_000` for
 * numbers, `yes` for true, `AIO` for aio, `20 GiB` for 20Gi. `pulumi config set` writes some scalars as text, and YAML has
 * had several forms. Everything else stays as it is, for the schema to refuse.
 */
export function coerce(type: Type, value: unknown): unknown {
  const def = definitionOf(type);
  switch (def.type) {
    case "optional":
    case "default":
    case "prefault":
      return coerce(def.innerType, value);
    case "object":
      return isObject(value) ? coerceObject(def.shape, value) : value;
    case "record":
      return isObject(value) ? coerceRecord(def.valueType, value) : value;
    case "array":
      return coerceList(def.element, value);
    case "union":
      return "discriminator" in def && isObject(value)
        ? coerceVariant(def as z.core.$ZodDiscriminatedUnionDef, value)
        : firstValid(type, value, def.options);
    case "pipe":
      return isObject(value) ? firstValid(type, value, [def.out]) : coerceScalar(type, value);
    default:
      return coerceScalar(type, value);
  }
}

const takes = (type: Type, value: unknown) => z.safeParse(type, value).success;

const coerceScalar = (type: Type, value: unknown): unknown =>
  [value, ...formsOf(definitionOf(type), value)].find((form) => takes(type, form)) ?? value;

/** The value if it is valid, or else its first valid reading as one of `variants`. */
function firstValid(type: Type, value: unknown, variants: readonly Type[]): unknown {
  if (takes(type, value)) return value;
  return variants.map((variant) => coerce(variant, value)).find((form) => takes(type, form)) ?? value;
}

/** Parts in which every value is the user's own; in patches even null is, which removes something. */
const untouched = ["patches", "unchecked"];

function coerceObject(shape: Record<string, Type>, value: Record<string, unknown>): Record<string, unknown> {
  // A key without a value says nothing.
  const said = Object.entries(value).filter(([name, one]) => one !== null || !shape[name]);
  return Object.fromEntries(
    said.map(([name, one]) => [
      name,
      shape[name] && !untouched.includes(name) ? coerce(shape[name], one) : one,
    ]),
  );
}

/** Maps in a map may be empty, as `nova.conf:` with nothing but comments below it. */
function coerceRecord(values: Type, value: Record<string, unknown>): Record<string, unknown> {
  const empty = typeOf(values) === "record" ? {} : null;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, coerce(values, one ?? empty)]));
}

/** Names may stand on one line: `pulumi config set genestack:services keystone,glance`. */
function coerceList(item: Type, value: unknown): unknown {
  const names = typeof value === "string" && typeOf(item) === "enum";
  const items = names ? value.split(/[\s,]+/).filter((name) => name !== "") : value;
  return Array.isArray(items) ? items.map((one) => coerce(item, one)) : items;
}

/** Of several kinds of objects the one that its key names. */
function coerceVariant(
  { discriminator, options }: z.core.$ZodDiscriminatedUnionDef,
  value: Record<string, unknown>,
): unknown {
  const variant = options.find((option) => {
    const def = definitionOf(option);
    const name = def.type === "object" ? def.shape[discriminator] : undefined;
    return name && takes(name, coerce(name, value[discriminator]));
  });
  return variant ? coerce(variant, value) : value;
}

const typeOf = (type: Type) => type._zod.def.type;

/** What else a value may be meant as. */
function formsOf(def: z.core.$ZodTypes["_zod"]["def"], value: unknown): unknown[] {
  // A release, or processors; other texts may have been written otherwise, such as 010 or 1.10.
  if (typeof value === "number") return def.type === "string" && hasPattern(def) ? [String(value)] : [];
  if (typeof value !== "string") return [];
  const text = value.trim();
  const same = (name: unknown) => String(name).toLowerCase() === text.toLowerCase();
  switch (def.type) {
    case "number":
      return numbersIn(text);
    case "boolean":
      return /^(true|yes|on)$/i.test(text) ? [true] : /^(false|no|off)$/i.test(text) ? [false] : [];
    case "enum":
      return Object.values(def.entries).filter(same);
    case "literal":
      return def.values.filter(same);
    default:
      return [text, ...numbersIn(text), ...sizesIn(text)];
  }
}

const hasPattern = ({ checks = [] }: z.core.$ZodStringDef) =>
  checks.some((check) => check._zod.def.check === "string_format");

/** Not with a zero in front, which is octal to some readers of YAML and decimal to others. */
const numbersIn = (text: string) =>
  /^-?(0|[1-9]\d*(_\d+)*)(\.\d+)?$/.test(text) ? [Number(text.replaceAll("_", ""))] : [];

/** `20 GiB` and `20gi` are 20Gi, and `1.5Gi` is 1536Mi. */
function sizesIn(text: string): string[] {
  const [, amount, letter] = /^(\d+(?:\.\d+)?)\s*([MGT])iB?$/i.exec(text) ?? [];
  if (!amount || !letter) return [];
  const unit = letter.toUpperCase();
  const smaller = { G: "M", T: "G" }[unit];
  return [`${amount}${unit}i`, ...(smaller ? [`${Number(amount) * 1024}${smaller}i`] : [])];
}

/** What to write instead of a text that is refused, for messages; empty where nobody can tell. */
export function remedyFor(type: Type | undefined, value: unknown): string {
  if (typeof value !== "string") return "";
  const text = value.trim();
  // Powers of 1000 to some, and of 1024 to others.
  const [, amount, letter] = /^(\d+)\s*([MGT])B?$/i.exec(text) ?? [];
  const size = amount && letter && `${amount}${letter.toUpperCase()}i`;
  if (size && (!type || takes(type, size))) return `; write ${size}`;
  return numberRemedy(text);
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
