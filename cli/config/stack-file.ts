import { catalogue } from "../../releases/catalogue/catalogue";
import { releaseOf } from "../../releases/selection";
import { type Component, versions } from "../../releases/versions";
import type { Checked, PlacedFinding } from "./check-part";
import { isTree, type Tree } from "./values";

const namespace = "genestack:";

/** Whether a value is encrypted, or a part of it: only Pulumi can read that. */
export const isEncrypted = (value: unknown): boolean =>
  isTree(value) && (typeof value.secure === "string" || Object.values(value).some(isEncrypted));

/** Whether a file is Pulumi's, with settings of this project: `import` writes such ones. */
export const isStackFile = ({ config }: Tree): boolean =>
  isTree(config) && Object.keys(config).some((key) => key.startsWith(namespace));

/** What the preview would say of the settings in a stack file, each by itself. */
export async function checkStackFile(path: string, { config }: Tree): Promise<Checked[]> {
  const { coerceSettings, wrongSettings } = await import("../../settings/read");
  const given = Object.entries(config as Tree)
    .filter(([key, value]) => key.startsWith(namespace) && !isEncrypted(value))
    .map(([key, value]) => [key.slice(namespace.length), asPulumiHasIt(value)]);
  const input = coerceSettings(Object.fromEntries(given));
  return Object.keys(input).map((key) => {
    const findings = wrongSettings(key, input).map((message): PlacedFinding => ({
      severity: "error",
      service: key,
      file: "",
      source: path,
      message,
    }));
    if (!Object.hasOwn(versions, key)) return { options: 0, findings, notes: [] };
    const settings = isTree(input[key]) ? input[key] : {};
    const named = {
      release: textOrNothing(input.release),
      imageRegistry: textOrNothing(input.imageRegistry),
      [key]: { release: textOrNothing(settings.release), image: textOrNothing(settings.image) },
    };
    const release = releaseOf(named, key as Component);
    return {
      subject: { known: catalogue.service(key)!, release },
      options: countOptions(settings.config),
      findings,
      notes: [],
    };
  });
}

const textOrNothing = (value: unknown): string | undefined =>
  (typeof value === "string" && value) || undefined;

/** Lists and objects as they are, all others as texts. */
const asPulumiHasIt = (value: unknown) =>
  typeof value === "object" && value !== null ? value : String(value ?? "");

function countOptions(config: unknown): number {
  const below = (tree: unknown) => (isTree(tree) ? Object.values(tree) : []);
  return below(config)
    .flatMap(below)
    .flatMap((group) => Object.keys(isTree(group) ? group : {})).length;
}
