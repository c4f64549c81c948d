import { isDeepStrictEqual } from "node:util";
import { groupKey } from "../../releases/catalogue/catalogue";
import {
  checkSections,
  type FileCheck,
  fileCheck,
  finding,
  typeIn,
} from "../../releases/catalogue/check-file";
import { type Finding, shown } from "../../releases/catalogue/finding";
import { isSecret } from "../../releases/catalogue/secrets";
import { plain, type Section, type Value } from "../../releases/catalogue/section";
import { UsageError } from "../command";
import type { Subject } from "./known";
import { templateOf } from "./template";
import { translate } from "./translate";

/** A finding in a file that was given, with its line where that is known. */
export interface PlacedFinding extends Finding {
  source: string;
  line?: number;
}

/** What came of a given file, or of a part of it. */
export interface Checked {
  /** Whose it is; undefined where it says nothing to any service. */
  subject?: Subject;
  /** How many there are. */
  options: number;
  findings: PlacedFinding[];
  /** What was not checked, in a sentence each. */
  notes: string[];
}

/** What the command line says. */
export interface CheckOptions {
  service?: string;
  release?: string;
  as?: string;
  unchecked?: string[];
  /** False with `--no-secrets`. */
  secrets?: boolean;
}

/** A part of what was given, to be checked as one of the service's files. */
export interface Part {
  source: string;
  subject: Subject;
  file: string;
  sections: Section[];
  /** All that the service reads of the file: the groups and drivers that it names are there. */
  all: Section[];
  /** The same sections as helm writes them. */
  asHelm?: Section[];
  lineOf?: (finding: Finding) => number | undefined;
  /** What is wrong with the file itself. */
  findings?: Omit<PlacedFinding, "source" | "service" | "file">[];
}

export function checkPart(part: Part, options: CheckOptions): Checked {
  return {
    subject: part.subject,
    options: part.sections.reduce((sum, { options }) => sum + options.size, 0),
    findings: findingsOf(part, options),
    notes: [],
  };
}

function findingsOf({ subject, file, sections, all, ...part }: Part, options: CheckOptions): PlacedFinding[] {
  const { known, release } = subject;
  const { source, lineOf, asHelm = [] } = part;
  const place = { source, service: known.service, file };
  const ofFile = (part.findings ?? []).map((finding) => ({ ...place, ...finding }));
  const content = known.file(file, release);
  if (!content) return ofFile;
  const checked = { ...fileCheck(known, release, content, all), secretsAllowed: options.secrets !== false };
  const left = withoutUnchecked(sections, options.unchecked ?? []);
  const rendered = pick(left, (value) => templateOf(value) === undefined);
  return [
    ...ofFile,
    ...[
      ...templates(checked, left),
      ...checkSections(checked, rendered),
      ...misreadByHelm(checked, rendered, asHelm),
    ].map((finding) => ({ ...withoutUnknownValue(checked, finding), source, line: lineOf?.(finding) })),
  ];
}

/** What is not known may be a secret whose name is misspelt. */
function withoutUnknownValue(checked: FileCheck, { value, ...finding }: Finding): Finding {
  const { group, option } = finding;
  const known = group !== undefined && option !== undefined && typeIn(checked, group, option);
  return known ? { ...finding, value } : finding;
}

/** Options whose values still have to be rendered. */
function templates(checked: FileCheck, sections: Section[]): Finding[] {
  return sections.flatMap(({ group, options }) =>
    [...options].flatMap(([option, value]) => {
      const template = templateOf(value);
      if (template === undefined) return [];
      const message = `contains the template ${template}; render the file and check the result`;
      return [finding(checked, { group, option, message })];
    }),
  );
}

/** Options that mean something else in the file that helm writes. */
function misreadByHelm(checked: FileCheck, sections: Section[], asHelm: Section[]): Finding[] {
  const written = new Map(
    asHelm.flatMap(({ group, options }) =>
      [...options].map(([option, value]) => [`${group}.${option}`, value] as const),
    ),
  );
  return sections.flatMap(({ group, options }) =>
    [...options].flatMap(([option, value]) => {
      const type = typeIn(checked, group, option);
      const other = written.get(`${group}.${option}`);
      if (!type || !other || !("texts" in value) || !("texts" in other)) return [];
      if (isDeepStrictEqual(translate(type, value.texts), translate(type, other.texts))) return [];
      const secret = isSecret(type, option, value, group);
      const text = secret ? "a different string" : shown(plain(other));
      const message = `becomes ${text} in the file that Helm renders`;
      const at = { group, option, ...(secret ? {} : { value: shown(plain(value)) }) };
      return [finding(checked, { ...at, message, remedy: "quote the value" })];
    }),
  );
}

/** The sections with some of their options; without those that are empty then. */
function pick(sections: Section[], wanted: (value: Value, name: string) => boolean): Section[] {
  return sections
    .map(({ group, options }) => ({
      group,
      options: new Map([...options].filter(([option, value]) => wanted(value, `${group}.${option}`))),
      emptied: options.size > 0,
    }))
    .filter(({ options, emptied }) => options.size > 0 || !emptied);
}

/** The sections without options that `--unchecked` names, `group.option`. */
function withoutUnchecked(sections: Section[], unchecked: string[]): Section[] {
  const free = new Set(unchecked.map(nameKey));
  return pick(sections, (_, name) => !free.has(nameKey(name)));
}

function nameKey(name: string): string {
  const at = name.lastIndexOf(".");
  if (at < 0)
    throw new UsageError(`--unchecked ${name} has no group`, { remedy: `--unchecked DEFAULT.${name}` });
  return `${groupKey(name.slice(0, at))}${name.slice(at)}`;
}
