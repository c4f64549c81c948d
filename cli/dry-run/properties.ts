import { specialSecretSig, specialSigKey } from "@pulumi/pulumi/runtime";
import { isObject, type Json, type JsonObject } from "../../components/chart/json";

/** A resource's inputs or outputs, as the SDK and the providers exchange them. */
export type Properties = JsonObject;

const isSecret = (value: unknown): value is { plaintext: string } =>
  (value as Record<string, unknown> | null)?.[specialSigKey] === specialSecretSig;

/** An export has each secret as JSON text. */
export function parseExport(json: string): Json {
  const revive = (value: Json): Json => {
    if (isSecret(value)) return { [specialSigKey]: specialSecretSig, value: parseExport(value.plaintext) };
    if (typeof value === "object" && value !== null)
      for (const key in value) (value as JsonObject)[key] = revive((value as JsonObject)[key]!);
    return value;
  };
  return revive(JSON.parse(json) as Json);
}

export function withoutSecrets(value: Json): Json {
  if (isSecret(value)) return "[secret]";
  if (Array.isArray(value)) return value.map(withoutSecrets);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutSecrets(item!)]));
}

/** What `ignoreChanges` does: the property at a path stays as it is recorded, or absent. */
export function withRecorded(
  inputs: Properties,
  recorded: Json | undefined,
  [key, ...rest]: string[],
): Properties {
  const { [key!]: own, ...others } = inputs;
  const old = isObject(recorded) ? recorded[key!] : undefined;
  if (rest.length === 0) return old === undefined ? others : { ...others, [key!]: old };
  return isObject(own) ? { ...others, [key!]: withRecorded(own, old, rest) } : inputs;
}
