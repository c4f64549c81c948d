import { isIni, parseIni } from "../../releases/catalogue/ini";
import type { KubeObject } from "../chart";
import { podSpec, stableName } from "../chart/object";
import { DEPENDS_ON, referenceTo } from "../chart/order";
import { shortHash } from "../chart/rename";
import type { ServiceDescription } from "./description";

/** Pod annotation with a digest of the options that the Job's result depends on. */
const optionsAnnotation = "genestack.io/options";

interface Volume {
  projected?: { sources: { configMap?: { name: string } }[] };
}

/**
 * Keeps Jobs from running again when an unrelated option changes.
 *
 * A configuration file's ConfigMap has a content hash in its name, so any change would replace every Job that mounts it. Jobs
 * mount a mutable copy instead. Whenever one runs, it reads the whole current configuration; only `jobOptions` make it run.
 */
export function decoupleJobs(objects: KubeObject[], description: ServiceDescription): KubeObject[] {
  const { name, config, jobOptions } = description;
  if (!jobOptions) return objects;
  const originals = objects.filter(
    ({ kind, data, immutable }) =>
      kind === "ConfigMap" && immutable && Object.keys(data ?? {}).some((file) => file in config),
  );
  if (originals.length === 0) return objects;
  const { namespace, labels } = originals[0]!.metadata;
  const copy: KubeObject = {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: `${name}-job-config`, namespace, labels },
    data: Object.assign({}, ...originals.map(({ data }) => data)),
  };
  const names = originals.map(({ metadata }) => metadata.name);
  const result = structuredClone(objects);
  const jobs = result.filter((object) => object.kind === "Job" && mountInstead(object, names, copy));
  for (const job of jobs) {
    const options = jobOptions[stableName(job).slice(`${name}-`.length)];
    if (!options) continue;
    const { metadata } = job.spec.template;
    metadata.annotations = { ...metadata.annotations, [optionsAnnotation]: digestOf(copy.data, options) };
  }
  return jobs.length > 0 ? [...result, copy] : objects;
}

/** Replaces the named ConfigMaps in a Job's volumes by `copy`. Returns whether there were any. */
function mountInstead(job: KubeObject, names: string[], copy: KubeObject): boolean {
  // A Job that a patch added has no content hash, and would not be replaced anyway.
  if (stableName(job) === job.metadata.name) return false;
  let isChanged = false;
  for (const { projected } of (podSpec(job)?.volumes ?? []) as Volume[]) {
    const others = projected?.sources.filter(({ configMap }) => !names.includes(configMap?.name ?? ""));
    if (!projected || !others || others.length === projected.sources.length) continue;
    projected.sources = [{ configMap: { name: copy.metadata.name } }, ...others];
    isChanged = true;
  }
  const annotations = job.metadata.annotations!;
  if (isChanged) annotations[DEPENDS_ON] = `${annotations[DEPENDS_ON] ?? ""},${referenceTo(copy)}`;
  return isChanged;
}

/** @param selected groups, or options as `group.option` */
function digestOf(files: Record<string, string>, selected: string[]): string {
  const values = Object.entries(files)
    .filter(([file]) => isIni(file))
    .flatMap(([, text]) => parseIni(text).groups)
    .flatMap(({ name: group, options }) =>
      [...options]
        .filter(([option]) => selected.includes(group) || selected.includes(`${group}.${option}`))
        .map((entry) => JSON.stringify([group, ...entry])),
    );
  return shortHash(values.sort().join("\n"));
}
