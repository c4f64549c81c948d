import { basename } from "node:path";
import { UserError } from "../../lib/error";
import { readTextFile } from "../../settings/text-file";
import { components } from "./known";
import { parseYaml, type YamlDocument, type YamlText } from "./yaml-text";

/** A map as YAML has it. */
export type Tree = Record<string, unknown>;

export const isTree = (value: unknown): value is Tree =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** Values of a chart. */
export interface ChartValues {
  /** Where they are in the file: nothing at its top, or such as `spec.values`. */
  place: string;
  content: Tree;
  /** The same as helm's templates have them. */
  asHelm: Tree;
}

/** What a file in YAML has for charts. */
export interface ValuesFile {
  path: string;
  /** The first document, which is all that helm reads of values. */
  first: Tree;
  /** Those with `conf:`; none where there is none, neither at the top nor where other tools have it. */
  values: ChartValues[];
  warnings: YamlText["warnings"];
}

/** Reads a file of values, or of a tool that hands values to helm: Flux, Argo CD, Armada, Atmosphere, helmfile, ... */
export function readValuesFile(path: string): ValuesFile {
  const { documents, warnings } = parseYaml(path, readTextFile(path).text);
  const found = documents.map((document) => valuesIn(path, document));
  const first = documents[0]?.content ?? {};
  if (!isTree(first) && found.flat().length === 0)
    throw new UserError(`${path} does not contain a YAML map`, {
      remedy: "pass a Helm values file or a stack file",
    });
  const file = { path, first: isTree(first) ? first : {} };
  if (isPolicyFile(path, file.first)) {
    const content = { conf: { policy: first } };
    return { ...file, values: [{ place: "", content, asHelm: content }], warnings };
  }
  const { conf } = file.first;
  if (conf !== undefined && conf !== null && !isTree(conf))
    throw new UserError(`${path}: conf: is not a map`, {
      remedy: "use the structure of openstack-helm's values",
    });
  const top = found.findIndex((some) => some[0]?.place === "");
  if (top < 0) return { ...file, values: found.flat(), warnings };
  // Values as such, of which helm reads the first document.
  const unread = documents[top === 0 ? 1 : top];
  const message = "Helm ignores this document: it reads only the first one of a values file";
  return {
    ...file,
    values: found[top]!,
    warnings: unread ? [...warnings, { line: unread.line, message }] : warnings,
  };
}

/** A flat file of rules, as oslo.policy reads it and Kolla-Ansible keeps it. Most rules have a colon in their name. */
function isPolicyFile(path: string, content: Tree): boolean {
  const rules = Object.entries(content);
  const isNamedSo = /polic/i.test(basename(path)) || rules.some(([name]) => name.includes(":"));
  return isNamedSo && rules.length > 0 && rules.every(([, check]) => typeof check === "string");
}

/** Reads files of values and merges them as helm does: maps deep, lists and scalars replaced, null removes. */
export function readValues(paths: string[]): Tree {
  return mergeValues(
    paths.map(readValuesFile).flatMap(({ first, values }) => {
      return values.length > 0 ? values.map(({ content }) => content) : [first];
    }),
  );
}

export const mergeValues = (all: Tree[]): Tree => all.reduce(merge, {});

function merge(under: Tree, over: Tree): Tree {
  const result = { ...under };
  for (const [key, value] of Object.entries(over)) {
    const below = result[key];
    if (value === null) delete result[key];
    else result[key] = isTree(value) ? merge(isTree(below) ? below : {}, value) : value;
  }
  return result;
}

/**
 * Keys under which tools have values of charts: `spec.values` of Flux, `data.values` of Armada, `releases[].values` of
 * helmfile and Mirantis, `nova_helm_values` of Atmosphere, `helm.valuesObject` of Argo CD, `valuesContent` of K3s,
 * `values.yaml` of a ConfigMap, the name of a chart in a chart of charts.
 */
const isWrapper = (key: string) =>
  /(^|_)values([A-Z]\w*|\.ya?ml)?$/.test(key) || (components as string[]).includes(key);

/** The values in a part of a document, and in texts that are YAML themselves. */
function valuesIn(
  path: string,
  { content, asHelm }: Pick<YamlDocument, "content" | "asHelm">,
  place = "",
  wrapped = true,
): ChartValues[] {
  if (typeof content === "string" && wrapped && /^conf:/m.test(content))
    return parseYaml(`${path} ${place}`, content).documents.flatMap((one) => valuesIn(path, one, place));
  if (wrapped && isTree(content) && isTree(content.conf)) return [{ place, content, asHelm: asHelm as Tree }];
  if (Array.isArray(content))
    return content.flatMap((item, index) =>
      valuesIn(path, { content: item, asHelm: (asHelm as unknown[])[index] }, `${place}[${index}]`, wrapped),
    );
  if (!isTree(content)) return [];
  return Object.entries(content).flatMap(([key, below]) =>
    valuesIn(
      path,
      { content: below, asHelm: (asHelm as Tree)[key] },
      place === "" ? key : `${place}.${key}`,
      isWrapper(key),
    ),
  );
}
