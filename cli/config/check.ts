import { basename } from "node:path";
import { errorsOf, type Finding, findingText } from "../../releases/catalogue/finding";
import type { Ini } from "../../releases/catalogue/ini";
import { textSections, typedSections } from "../../releases/catalogue/section";
import { type JsonOption, UsageError } from "../command";
import { printJson } from "../output";
import { type Checked, type CheckOptions, checkPart, type Part, type PlacedFinding } from "./check-part";
import { checkValues } from "./check-values";
import { components, fileMeant, mainFile, servicesReading, type Subject, subjectOf } from "./known";
import { readIni } from "./read-ini";
import { checkStackFile, isStackFile } from "./stack-file";
import { templateIn } from "./template";
import { readValuesFile, type ValuesFile } from "./values";

export async function check(paths: string[], options: CheckOptions & JsonOption): Promise<number> {
  const checked = (await Promise.all(paths.map((path) => checkFile(path, options)))).flat();
  const findings = checked.flatMap((one) => one.findings);
  const notes = checked.flatMap((one) => one.notes);
  const errors = errorsOf(findings).length;
  const warnings = findings.length - errors;
  if (options.json) printJson({ findings, errors, warnings, notes });
  else console.log([...findings.map(placedText), ...notes, summary(checked, errors, warnings)].join("\n"));
  return errors > 0 ? 1 : 0;
}

function placedText({ source, line, ...finding }: PlacedFinding): string {
  const place = line === undefined ? source : `${source}:${line}`;
  // The file is named where the given one is called otherwise.
  const text = findingText({ ...finding, file: basename(source) === finding.file ? "" : finding.file });
  return `${place}: ${finding.severity}: ${text.replace(/^: /, "")}`;
}

function summary(checked: Checked[], errors: number, warnings: number): string {
  const names = checked.flatMap(({ subject }) =>
    subject ? [`${subject.known.service} ${subject.release}`] : [],
  );
  const options = checked.reduce((sum, { options }) => sum + options, 0);
  const counts = `${options} options, ${errors} errors, ${warnings} warnings`;
  return names.length > 0 ? `${[...new Set(names)].join(", ")}: ${counts}` : counts;
}

async function checkFile(path: string, options: CheckOptions): Promise<Checked[]> {
  const given = /\.(ya?ml|json)$/i.test(path) ? readValuesFile(path) : undefined;
  if (given && isStackFile(given.first)) return checkStackFile(path, given.first);
  const checked = given ? checkYaml(given, options) : checkIni(path, options);
  if (checked.some(({ options, findings }) => options > 0 || errorsOf(findings).length > 0)) return checked;
  const message = "nothing in it was checked, because it sets no option that this command knows";
  const finding = { severity: "error", service: "", file: basename(path), source: path, message } as const;
  return [...checked, { options: 0, findings: [finding], notes: [] }];
}

function checkIni(path: string, options: CheckOptions): Checked[] {
  const { file, ...subject } = targetOf(path, options);
  if (file.endsWith(".py"))
    throw new UsageError(`${file} is a Python module, which this command cannot check`, {
      remedy: "put its settings in a stack file, and check that",
    });
  const ini = readIni(path);
  const sections = textSections(ini);
  const place = { source: path, subject, file };
  return [
    checkPart(
      { ...place, sections, all: sections, lineOf: linesOf(ini), findings: brokenLines(ini) },
      options,
    ),
  ];
}

function checkYaml(given: ValuesFile, options: CheckOptions): Checked[] {
  const { path, values } = given;
  const checked = values.flatMap((one) => checkValues(path, one, options));
  if (checked.length === 0) checked.push(checkOther(given, options));
  const service = checked[0]!.subject?.known.service ?? "";
  const findings = given.warnings.map((warning): PlacedFinding => ({
    severity: "warning",
    service,
    file: basename(path),
    source: path,
    ...warning,
  }));
  return [{ options: 0, findings, notes: [] }, ...checked];
}

/** A file of a service that is in YAML itself, such as skyline.yaml; or one that says nothing to any service. */
function checkOther({ path, first }: ValuesFile, options: CheckOptions): Checked {
  if (options.as === undefined && servicesReading(basename(path)).length === 0)
    return {
      subject: options.service === undefined ? undefined : subjectOf(options.service, options.release),
      options: 0,
      findings: [],
      notes: [
        `${path}: no options found; conf: is neither at the top level (Helm values) nor under values (HelmRelease)`,
      ],
    };
  const { file, ...subject } = targetOf(path, options);
  const sections = typedSections(first as Record<string, Record<string, unknown>>);
  return checkPart({ source: path, subject, file, sections, all: sections }, options);
}

/** Which file of which service it is: as the options say, by its name, or the service's main one. */
function targetOf(path: string, options: CheckOptions): Subject & { file: string } {
  const { as, service = serviceOfProgram(basename(path)), release } = options;
  if (as !== undefined) return fileMeant(as, { service: options.service, release });
  if (service === undefined) return fileMeant(path, { release });
  const subject = subjectOf(service, release);
  const files = subject.known.files(subject.release);
  const name = basename(path);
  return { ...subject, file: files.includes(name) ? name : mainFile(subject) };
}

/** Other deployments give each program a file, such as cinder-volume.conf. */
const serviceOfProgram = (file: string): string | undefined =>
  components.find((service) => file.startsWith(`${service}-`) && servicesReading(file).length === 0);

function linesOf({ groups }: Ini): (finding: Finding) => number | undefined {
  return ({ group, option }) => {
    const found = groups.find(({ name }) => name === group);
    return option === undefined ? found?.line : found?.lines.get(option);
  };
}

const brokenLines = ({ errors }: Ini): Part["findings"] =>
  errors.map(({ line, text, message }) => ({
    severity: "error",
    line,
    message: templateIn(text)
      ? "the line belongs to a template; render the file and check the result"
      : `the line ${message}`,
  }));
