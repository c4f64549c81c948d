import { type JsonOption, type StackOption, UsageError } from "../command";
import { table } from "../output";

/** The options of the commands that contact a registry. */
export interface RegistryOptions extends StackOption, JsonOption {
  insecure?: boolean;
}

/** An image in the user's registry, after a push or a mirror. */
export interface Copy {
  image: string;
  /** False if it was up to date. */
  copied: boolean;
}

export const copiesTable = (copies: Copy[]): string =>
  table(
    ["image", "result"],
    copies.map(({ image, copied }) => [image, copied ? "copied" : "up to date"]),
  );

/**
 * A registry as `genestack:imageRegistry` names it. What people copy from a browser is taken as it is meant: references
 * have neither scheme nor capitals.
 */
export function registryOf(given: string): string {
  const registry = given
    .trim()
    .replace(/^(https?|docker):\/\//i, "")
    .replace(/\/+$/, "")
    .toLowerCase();
  const [host = "", ...folders] = registry.split("/");
  if (!/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:[0-9]+)?$/.test(host))
    throw wrong(`"${given}" is not a valid registry`);
  // Without a dot or a port, containers' tools take the first part for a folder of Docker Hub.
  if (!/[.:]/.test(host) && host !== "localhost")
    throw wrong(`"${given}" has no host`, `docker.io/${registry}, if you mean Docker Hub`);
  const folder = folders.find((name) => !/^[a-z0-9]+((\.|_|__|-+)[a-z0-9]+)*$/.test(name));
  if (folder !== undefined)
    throw wrong(`"${given}" has an invalid repository path: "${folder}"`, "omit tags and special characters");
  return registry;
}

const wrong = (what: string, hint?: string) =>
  new UsageError(what, {
    remedy: `${hint ? `${hint}; or ` : ""}host[:port][/folder], such as registry.example.org/cloud`,
  });
