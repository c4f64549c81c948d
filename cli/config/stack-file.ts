import { messageOf } from "../../lib/error";
import { catalogue } from "../../releases/catalogue/catalogue";
import { releaseOf } from "../../releases/selection";
import { type Component, versions } from "../../releases/versions";
import { stackFolder } from "../stack";
import type { Checked, PlacedFinding } from "./check-part";
import { isTree, type Tree } from "./values";

const namespace = "genestack:";

/** Whether a value is encrypted, or a part of it: only Pulumi can read that. */
export const isEncrypted = (value: unknown): boolean =>
  isTree(value) && (typeof value.secure === "string" || Object.values(value).some(isEncrypted));

/** Whether a file is Pulumi's, with settings of this project: `import` writes such ones. */
export const isStackFile = ({ config }: Tree): boolean =>
  isTree(config) && Object.keys(config).some((key) => key.startsWith(namespace));

/** What a preview without a cluster would say of a stack file. */
export async function checkStackFile(path: string, { config }: Tree): Promise<Checked[]> {
  const each = await checkSettings(path, config as Tree);
  if (each.some(({ findings }) => findings.length > 0)) return each;
  const isWhole = ["footprint", "domain"].every((key) => (config as Tree)[`${namespace}${key}`]);
  const whole = isWhole
    ? await checkProgram(path)
    : {
        findings: [],
        notes: [`${path}: without a footprint and a domain, each setting was checked only by itself`],
      };
  return [...each, { options: 0, ...whole }];
}

/** Settings that do not combine, and what only rendering shows, such as a patch that matches nothing. */
async function checkProgram(path: string): Promise<Pick<Checked, "findings" | "notes">> {
  const { outcomeFromNothing } = await import("../plan/preview");
  const { failure, isRefused } = await outcomeFromNothing(stackFolder(), "check", { file: path }).catch(
    (error: unknown) => ({ failure: messageOf(error), isRefused: false }),
  );
  if (failure === undefined) return { findings: [], notes: [] };
  if (!isRefused)
    return { findings: [], notes: [`${path}: each setting was checked only by itself, because ${failure}`] };
  return {
    findings: [{ severity: "error", service: "", file: "", source: path, message: failure }],
    notes: [],
  };
}

/** Each by itself. */
async function checkSettings(path: string, config: Tree): Promise<Checked[]> {
  const { coerceSettings, wrongSettings } = await import("../../settings/read");
  const given = Object.entries(config)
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
