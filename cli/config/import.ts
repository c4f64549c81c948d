import { writeFileSync } from "node:fs";
import type { Configuration } from "../../components/service/configuration";
import { UserError } from "../../lib/error";
import { fileCheck } from "../../releases/catalogue/check-file";
import { type Policies, policyFile } from "../../releases/catalogue/policies";
import { plain, type Section, typedSections, valueOf } from "../../releases/catalogue/section";
import { type Component, versions } from "../../releases/versions";
import { type JsonOption, UsageError } from "../command";
import { printJson } from "../output";
import { stackYaml } from "../update/stack-file";
import { chartLists, type ConfSection, confSections, serviceOfValues, variants } from "./conf-sections";
import { type Judgement, judge } from "./judge";
import { type Subject, subjectOf } from "./known";
import { ownConfiguration } from "./own-config";
import { judgePolicies, policyPath } from "./policies";
import { configurationOf, leaveOutRefused } from "./refused";
import { reportText } from "./report";
import { isStackFile } from "./stack-file";
import { type ChartValues, mergeValues, readValuesFile, type Tree, type ValuesFile } from "./values";

/** What became of values: of each option, and of the parts of `conf:` that are none of oslo.config's. */
export interface Import {
  judgements: Judgement[];
  leftOut: string[];
}

interface ImportOptions extends JsonOption {
  service?: string;
  release?: string;
  output?: string;
}

export async function importValues(paths: string[], options: ImportOptions): Promise<number> {
  const files = paths.map(readValuesFile);
  const { service, values } = valuesOfOne(files, options.service);
  const subject = subjectOf(service, options.release);
  const own = await ownConfiguration(subject);
  const { judgements: judged, leftOut } = judgeValues(subject, values, own);
  if (judged.length === 0)
    throw new UserError(`no options for ${service} found in ${paths.join(", ")}`, {
      why: leftOut.length > 0 ? `found only ${leftOut.join(", ")}` : undefined,
      remedy: "pass the values files that set options under conf:",
    });
  const result = { judgements: await leaveOutRefused(subject, judged, own), leftOut };
  const settings = settingsOf(subject, result.judgements);
  const warnings = files.flatMap((file) =>
    file.warnings.map(({ line, message }) => `${file.path}:${line}: ${message}`),
  );
  if (options.json) printJson({ service, release: subject.release, ...result, warnings, settings });
  else {
    console.error(
      [...warnings.map((warning) => `warning: ${warning}`), reportText(subject, result)].join("\n"),
    );
    const text = stackYaml({ config: settings });
    if (options.output === undefined) console.log(text.trimEnd());
    else writeOutput(options.output, text);
  }
  return 0;
}

function writeOutput(path: string, text: string): void {
  try {
    writeFileSync(path, text);
  } catch (error) {
    throw new UserError(`cannot write ${path}`, { why: (error as NodeJS.ErrnoException).code });
  }
}

/** The values of one service in some files, merged, and whose they are. */
function valuesOfOne(files: ValuesFile[], wanted?: string): { service: string; values: Tree } {
  const stack = files.find(({ first }) => isStackFile(first));
  if (stack)
    throw new UserError(`${stack.path} is already a stack file`, {
      remedy: `genestack config check ${stack.path}`,
    });
  const paths = files.map(({ path }) => path).join(", ");
  const all = files.flatMap(({ values }) => values);
  if (all.length === 0)
    throw new UserError(`no options found in ${paths}`, {
      why: "conf: is neither at the top level (Helm values) nor under values (HelmRelease)",
      remedy: "pass the values files that set options",
    });
  const services = [...new Set(all.flatMap(({ content }) => serviceOfValues(content) ?? []))];
  if (wanted === undefined && services.length !== 1)
    throw new UsageError(
      services.length === 0
        ? "cannot tell which service these values configure"
        : `these values are for ${services.join(", ")}; import one service at a time`,
      { remedy: `--service ${services[0] ?? "nova"}` },
    );
  const service = wanted ?? services[0]!;
  const mine = ({ content }: ChartValues) => (serviceOfValues(content) ?? service) === service;
  if (!all.some(mine))
    throw new UsageError(`these values are for ${services.join(", ")}, not for ${service}`, {
      remedy: `--service ${services[0]}`,
    });
  // Files without conf: may say what decides about it.
  const values = files.flatMap((file) =>
    file.values.length > 0 ? file.values.filter(mine).map(({ content }) => content) : [file.first],
  );
  return { service, values: mergeValues(values) };
}

/** What becomes of all that values of openstack-helm set for a service. */
export function judgeValues(subject: Subject, values: Tree, own: Configuration): Import {
  const { sections, others } = confSections(subject, values);
  const usable = sections.filter(({ path }) => !variants.includes(path));
  const ignored = sections.flatMap((section) => section.ignored);
  const lists = chartLists(subject, values);
  const byFile = groupByFile(usable);
  const options = [...byFile].flatMap(([file, parts]) => judgeFile(subject, file, parts, lists, own));
  const rules = judgePolicies(subject, values);
  const left = sections.filter(({ path }) => variants.includes(path)).map(({ path }) => path);
  const outside = Object.keys(values).filter((key) => key !== "conf");
  const unread = others.filter((path) => path !== policyPath || rules.length === 0);
  return { judgements: [...options, ...rules], leftOut: [...unread, ...left, ...ignored, ...outside].sort() };
}

function groupByFile(sections: ConfSection[]): Map<string, ConfSection[]> {
  const files = new Map<string, ConfSection[]>();
  for (const section of sections) files.set(section.file, [...(files.get(section.file) ?? []), section]);
  return files;
}

function judgeFile(
  { known, release }: Subject,
  file: string,
  parts: ConfSection[],
  lists: Section[],
  own: Configuration,
): Judgement[] {
  const given = parts.flatMap(({ sections }) => sections);
  const options = known.file(file, release);
  if (options) {
    const all = [...neededOf(lists, given), ...given];
    // Groups are those of the stack, where this project's defaults name some; what else counts is what the values say.
    const stack = [...typedSections(own[file] ?? {}), ...all];
    const check = { ...fileCheck(known, release, options, stack), all, secretsAllowed: true };
    return judge(check, all, own);
  }
  const note = `${known.service} ${release} does not read ${file}`;
  return given.flatMap(({ group, options }) =>
    [...options.keys()].map((option) => ({ fate: "unknown" as const, file, group, option, note })),
  );
}

/** What the values need of the chart's lists: the items that name their groups, where they have no list of their own. */
function neededOf(lists: Section[], given: Section[]): Section[] {
  const groups = new Set(given.map(({ group }) => group));
  return lists.flatMap(({ group, options }) =>
    [...options].flatMap(([option, list]): Section[] => {
      const items = String(plain(list)).split(",");
      const texts = [items.filter((item) => groups.has(item.split(":")[0]!)).join(",")];
      if (valueOf(given, group, option) !== undefined || texts[0] === "") return [];
      return [{ group, options: new Map([[option, { texts }]]) }];
    }),
  );
}

/** The part of a stack file: `genestack:nova: { config: ..., policies: ... }`. */
export function settingsOf({ known, release }: Subject, judgements: Judgement[]): Record<string, object> {
  const own = versions[known.service as Component] === release ? {} : { release };
  const taken = judgements.filter(({ fate, file }) => fate === "taken" && file === policyFile);
  const policies: Policies = Object.fromEntries(taken.map(({ option, value }) => [option, value as string]));
  return {
    [`genestack:${known.service}`]: {
      ...own,
      config: configurationOf(judgements),
      ...(taken.length > 0 ? { policies } : {}),
    },
  };
}
