import { z } from "zod";
import { isObject } from "../components/chart/json";
import { didYouMean } from "../lib/nearest";
import { remedyFor } from "./coerce";
import { schema } from "./schema";
import { definitionOf, descend, fieldsOf, intendedVariant, type Type, variantsOf } from "./variants";

/** The one setting whose value no message may show. */
export const secretKey = "imageRegistryLogin";
export const secretRemedy = `set username and password with \`pulumi config set --secret --path genestack:${secretKey}.password\``;

/** A message for each way in which the settings at `path` violate `type`. */
export function schemaErrors(input: unknown, type: Type = schema, path: PropertyKey[] = []): string[] {
  const { error } = z.safeParse(type, descend(schema, input, path).value, { error: requirement });
  return (error?.issues ?? []).flatMap((issue) =>
    explain({ ...issue, path: [...path, ...issue.path] }, input),
  );
}

function explain(issue: z.core.$ZodIssue, input: unknown): string[] {
  const key = `genestack:${issue.path.map(String).join(".") || "*"}`;
  if (issue.path[0] === secretKey && issue.code !== "unrecognized_keys")
    return [`${key}: must have a username and a password, both strings; ${secretRemedy}`];

  const { type, value } = descend(schema, input, issue.path);
  const variant = type && intendedVariant(type, value);
  const shown =
    value === undefined ? "is missing" : `is ${shortened(withoutCredentials(JSON.stringify(value)))}`;
  switch (issue.code) {
    case "unrecognized_keys": {
      const known = variant ? [...fieldsOf(variant).keys()] : [];
      return issue.keys.map(
        (name) => `genestack:${[...issue.path, name].join(".")}: unknown key${didYouMean(name, known)}`,
      );
    }
    case "invalid_value":
      return [`${key}: ${shown}, must be ${oneOf(issue.values, value)}`];
    case "invalid_type": {
      const scalar = typeof value === "number" || typeof value === "boolean";
      const remedy = issue.expected === "string" && scalar ? `; write "${value}"` : remedyFor(type, value);
      return [`${key}: ${shown}, must be of type ${issue.expected}${remedy}`];
    }
    case "invalid_union": {
      if ("options" in issue && issue.options)
        return [`${key}: ${shown}, must be ${oneOf(issue.options, value)}`];
      if (variant) return schemaErrors(input, variant, issue.path);
      // Only the keys: a misplaced value may be a private key.
      const given = isObject(value) ? `is ${mapWith(Object.keys(value))}` : shown;
      const forms = type ? either.format(variantsOf(type).flatMap(formsOf)) : "of another type";
      const isTextPatch = issue.path.at(-1) === "patch" && typeof value === "string";
      return [`${key}: ${given}, must be ${forms}${isTextPatch ? "; remove the | or the quotes" : ""}`];
    }
    case "invalid_key":
      return issue.issues.map(({ message }) => `${key}: its name must be ${message}`);
    default:
      return [`${key}: ${shown}, must be ${issue.message}${remedyFor(type, value)}`];
  }
}

const shortened = (text: string): string => (text.length > 200 ? `${text.slice(0, 197)}...` : text);

const withoutCredentials = (text: string): string => text.replaceAll(/(?<=:\/\/)[^\s"]*@/g, "***@");

function oneOf(allowed: unknown[], value: unknown): string {
  const names = allowed.map(String);
  return `one of ${names.join(", ")}${typeof value === "string" ? didYouMean(value, names) : ""}`;
}

const either = new Intl.ListFormat("en", { type: "disjunction" });

const mapWith = (keys: string[]): string => `a map with ${keys.join(" and ") || "no keys"}`;

const formNames: Record<string, string[]> = {
  array: ["a list"],
  boolean: ["true", "false"],
  null: ["null"],
  record: ["a map"],
};

function formsOf(variant: Type): string[] {
  const { type } = definitionOf(variant);
  if (type !== "object") return formNames[type] ?? [`a ${type}`];
  const required = [...fieldsOf(variant)].filter(([, field]) => !z.safeParse(field, undefined).success);
  return [mapWith(required.map(([key]) => key))];
}

const formatNames: Record<string, string> = {
  email: "an email address",
  uuid: "a UUID",
};

/** Completes "must be ..." for the checks that have no message of their own. */
function requirement(issue: z.core.$ZodRawIssue): string | undefined {
  switch (issue.code) {
    case "too_small":
      if (issue.minimum === 1 && typeof issue.input !== "number") return "non-empty";
      return bound(issue.inclusive ? "at least" : "more than", issue.minimum, issue.input);
    case "too_big":
      return bound(issue.inclusive ? "at most" : "less than", issue.maximum, issue.input);
    case "invalid_format":
      return issue.format === "starts_with"
        ? `text that starts with ${issue.prefix}`
        : formatNames[issue.format];
    default:
      return undefined;
  }
}

const bound = (relation: string, limit: number | bigint, value: unknown): string =>
  `${relation} ${limit}${typeof value === "number" ? "" : " in length"}`;
