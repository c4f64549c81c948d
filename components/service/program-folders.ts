import { volumesOf } from "./pod-values";
import { PROGRAMS } from "./program";
import type { ServiceValues } from "./values";

/** What charts/openstack-service is given: an entry of `files` may be a folder of several. */
export type ChartValues = Omit<ServiceValues, "files"> & {
  files: Record<string, string | Record<string, string>>;
};

/**
 * Puts the programs that a pod mounts into a folder, which becomes one ConfigMap; otherwise each of them has its own. Pulumi
 * writes its whole state before and after every object, so each one makes a first update longer.
 */
export function withProgramFolders(values: ServiceValues): ChartValues {
  // A copy as plain JSON, in which nothing is undefined.
  const result: ServiceValues = JSON.parse(JSON.stringify(values));
  const folders: Record<string, Record<string, string>> = {};
  const names = new Map<string, string>();
  const volumes = volumesOf(result);
  for (const [component, volume] of volumes) {
    if (volume.path !== PROGRAMS || !volume.files || volume.files.length < 2) continue;
    const programs = [...volume.files].sort();
    // Pods with the same programs share the folder.
    const name = names.get(programs.join()) ?? `${component}-programs`;
    names.set(programs.join(), name);
    folders[name] = Object.fromEntries(programs.map((program) => [program, values.files[program]!]));
    volume.files = [name];
  }
  const single = new Set(volumes.flatMap(([, volume]) => volume.files ?? []));
  const files = Object.entries(result.files).filter(([file]) => single.has(file));
  return { ...result, files: { ...Object.fromEntries(files), ...folders } };
}
