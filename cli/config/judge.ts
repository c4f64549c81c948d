import { isDeepStrictEqual } from "node:util";
import type { Configuration } from "../../components/service/configuration";
import { groupKey } from "../../releases/catalogue/catalogue";
import { checkSections, type FileCheck } from "../../releases/catalogue/check-file";
import { pluginProblem } from "../../releases/catalogue/check-plugins";
import type { Option } from "../../releases/catalogue/model";
import { isSecret } from "../../releases/catalogue/secrets";
import { plain, type Section, type Value } from "../../releases/catalogue/section";
import { explainGroup, explainOption } from "../../releases/catalogue/unknown";
import { checkTyped } from "../../releases/catalogue/values";
import { companionOf, managedBy, secretRemedy } from "./managed";
import { templateOf } from "./template";
import { translate } from "./translate";

/** What becomes of an option of the values; those that are not taken over do not stand in the result. */
export const fates = [
  "unknown",
  "wrong",
  "refused",
  "secret",
  "managed",
  "ours",
  "default",
  "taken",
] as const;
export type Fate = (typeof fates)[number];

export interface Judgement {
  fate: Fate;
  file: string;
  group: string;
  option: string;
  /** For a stack file, where it is taken over. */
  value?: unknown;
  note?: string;
}

/** What becomes of all options of some sections. */
export function judge(check: FileCheck, sections: Section[], own: Configuration): Judgement[] {
  return sections.flatMap(({ group, options }) =>
    [...options].map(([option, value]) => ({
      file: check.file.file,
      ...judgeOption(check, group, option, value, own),
    })),
  );
}

type Judged = Omit<Judgement, "file">;

function judgeOption(
  check: FileCheck,
  group: string,
  option: string,
  value: Value,
  own: Configuration,
): Judged {
  const at = { group: check.groups.get(groupKey(group))?.name ?? group, option };
  const manager = managedBy(group, option);
  if (manager) return { ...at, fate: "managed", note: `set by ${manager}` };
  const today = todaysName(check, group, option);
  if (isSecret(today?.type, option, value, group))
    return { ...at, fate: "secret", note: secretRemedy(check.file.file, group, option) };
  if (!today) return { ...at, fate: "unknown", note: unknownNote(check, group, option, value) };
  const template = templateOf(value);
  if (template !== undefined)
    return {
      ...at,
      fate: "wrong",
      note: `contains the template ${template}; render the file and import the result`,
    };
  const section = { group, options: new Map([[option, value]]) };
  const [error] =
    "typed" in value ? [] : checkSections(check, [section]).filter(({ severity }) => severity === "error");
  if (error) return { ...at, fate: "wrong", note: error.message };
  return judgeValue(
    check,
    { ...at, ...today },
    value,
    own,
    today.group === at.group && today.option === option ? undefined : at,
  );
}

function judgeValue(
  check: FileCheck,
  { type, ...at }: { group: string; option: string; type: Option },
  given: Value,
  own: Configuration,
  former?: { group: string; option: string },
): Judged {
  const texts = "texts" in given ? given.texts : typeof given.typed === "string" ? [given.typed] : undefined;
  const value = texts ? translate(type, texts) : plain(given);
  const wrong = checkTyped(type, value);
  if (wrong) return { ...at, fate: "wrong", note: wrong };
  const plugin = pluginProblem(check, at.group, at.option, type, { typed: value });
  if (plugin?.severity === "error") return { ...at, fate: "wrong", note: plugin.message };
  const { file } = check.file;
  const ours = own[file]?.[at.group]?.[at.option];
  if (ours !== undefined && isDeepStrictEqual(ours, value)) return { ...at, fate: "ours" };
  if (ours === undefined && isDeepStrictEqual(plainDefault(type), value)) return { ...at, fate: "default" };
  const stores = file === "glance-api.conf" && at.option === "enabled_backends";
  const notes = [
    former && `was [${former.group}] ${former.option}`,
    ours !== undefined &&
      `${stores ? "in addition to" : "instead of"} this project's ${JSON.stringify(ours)}`,
    plugin?.message,
    companionOf(file, at.option),
    type.deprecated !== undefined && "deprecated for removal",
    `${plain(given)}`.startsWith("/etc/") && "check that the image contains this file",
  ].filter((note) => typeof note === "string");
  return {
    ...at,
    fate: "taken",
    // The preview refuses this project's own group of a store that the list does not name.
    value: stores ? { ...(value as object), ...(ours as object | undefined) } : value,
    note: notes.length > 0 ? notes.join("; ") : undefined,
  };
}

/** As a value is translated: the default of a text may be written as a number. */
function plainDefault(type: Option): unknown {
  const { default: value } = type;
  return type.type === "string" && typeof value === "number" ? String(value) : value;
}

function todaysName(check: FileCheck, group: string, option: string) {
  const key = groupKey(group);
  const found = check.groups.get(key);
  const type = found?.options.get(option) ?? unsureType(check, key, option);
  if (type) return { group: found!.name, option, type };
  const former = check.former.get(`${key}.${option}`)?.[0];
  if (!former) return undefined;
  const [today, name] = former.before[0]!;
  return { group: today, option: name, type: former.type };
}

/** Of an option that the group's driver may read, though it does not say so. */
function unsureType({ groups }: FileCheck, key: string, option: string): Option | undefined {
  const other = groups.get(key)?.others.get(option);
  return other && !other.sure ? other.type : undefined;
}

function unknownNote(check: FileCheck, group: string, option: string, value: Value): string {
  if (check.groups.has(groupKey(group))) return explainOption(check, group, option);
  return explainGroup(check, { group, options: new Map([[option, value]]) });
}
