import { checkPolicies } from "../../releases/catalogue/check-policies";
import { explainFile } from "../../releases/catalogue/unknown";
import { UsageError } from "../command";
import { type Checked, type CheckOptions, checkPart, type Part, type PlacedFinding } from "./check-part";
import { chartLists, confSections, serviceOfValues, unlistedBackends } from "./conf-sections";
import { mainFile, type Subject, subjectOf } from "./known";
import { policyPath } from "./policies";
import { type ChartValues, isTree, type Tree } from "./values";

/** Checks the configuration files that openstack-helm makes of values. */
export function checkValues(path: string, values: ChartValues, options: CheckOptions): Checked[] {
  const { place, content, asHelm } = values;
  const service = serviceOfValues(content);
  const name = options.service ?? service;
  if (name === undefined)
    throw new UsageError(`cannot tell which service ${path} configures`, { remedy: "--service nova" });
  if (service !== undefined && service !== name)
    throw new UsageError(`${path} has values for ${service}, not for ${name}`, {
      remedy: `--service ${service}`,
    });
  const subject = subjectOf(name, options.release);
  const source = [path, place].filter(Boolean).join(" ");
  const { sections, others } = confSections(subject, content);
  const written = confSections(subject, asHelm).sections;
  const lists = chartLists(subject, content);
  const all = (file: string) => [
    ...lists,
    ...sections.filter((one) => one.file === file).flatMap((one) => one.sections),
  ];
  const checked = sections.map(({ path: at, file, ignored, ...part }, index) => {
    const here = { source: `${path} ${[place, at].filter(Boolean).join(".")}`, subject, file };
    if (!subject.known.files(subject.release).includes(file)) return checkPart(notRead(here), options);
    return checkPart(
      {
        ...here,
        sections: part.sections,
        all: all(file),
        asHelm: written[index]!.sections,
        findings: ignored.map(ignoredFinding),
      },
      options,
    );
  });
  const policies = checkRules(source, subject, content);
  const skipped = others.filter((path) => path !== policyPath || policies.length === 0);
  const note = `${source}: skipped, because these are not options of ${name}: ${skipped.join(", ")}`;
  const unlisted = name === "cinder" ? unlistedBackends(content) : [];
  const findings = unlisted.map((group): PlacedFinding => ({
    severity: "warning",
    service: name,
    file: mainFile(subject),
    source,
    group,
    message: "takes effect only if [DEFAULT] enabled_backends lists it, here or in another values file",
  }));
  return [
    ...checked,
    ...policies,
    { subject, options: 0, findings, notes: skipped.length > 0 ? [note] : [] },
  ];
}

function checkRules(source: string, subject: Subject, { conf }: Tree): Checked[] {
  const rules = isTree(conf) && isTree(conf.policy) ? Object.entries(conf.policy) : [];
  if (rules.length === 0) return [];
  const policies = Object.fromEntries(rules.map(([name, check]) => [name, String(check)]));
  const findings = checkPolicies({ service: subject.known.service, release: subject.release, policies });
  return [
    { subject, options: rules.length, findings: findings.map((one) => ({ ...one, source })), notes: [] },
  ];
}

const notRead = (place: Pick<Part, "source" | "subject" | "file">): Part => ({
  ...place,
  sections: [],
  all: [],
  findings: [
    { severity: "warning", message: explainFile(place.subject.known, place.subject.release, place.file, []) },
  ],
});

const ignoredFinding = (name: string) => ({
  severity: "warning" as const,
  message: `${name} is neither a group nor an option, and openstack-helm ignores it`,
});
