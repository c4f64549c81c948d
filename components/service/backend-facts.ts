import { configMapsOf, type KubeObject } from "../chart/object";
import { parseIni } from "../../releases/catalogue/ini";

export interface EnabledBackend {
  name: string;
  type?: string;
  options: Record<string, string | undefined>;
  /** The backend that it belongs to. If that is removed too, only that is reported. */
  partOf?: string;
}

/** File name -> text, of the ConfigMaps that a workload mounts. */
export type MountedFiles = Record<string, string | undefined>;

/** How a service's resources depend on one kind of backend, so that an update does not remove one that is in use. */
export interface BackendFacts {
  /** What the service calls one, such as `store`. */
  noun: string;
  /** The setting that declares them, under the service's key. */
  setting: string;
  /** What depends on them, in the plural. */
  resources: string;
  enabled: (files: MountedFiles) => EnabledBackend[];
  /** Whether `next` serves the resources of `current`. Default: it has the same name. */
  succeeds?: (current: EnabledBackend, next: EnabledBackend) => boolean;
  /** SQL with a row for each backend in use: its name, and the number of its resources. */
  usage: string;
}

export interface ServiceBackends {
  /** A workload that mounts their configuration and has the database's credentials. */
  workload: string;
  kinds: readonly BackendFacts[];
}

/** Parses an INI file, and returns a lookup of each group's options. */
export function groupsIn(text = ""): (group: string) => EnabledBackend["options"] {
  const { groups } = parseIni(text);
  return (group) => {
    const options = groups.find(({ name }) => name === group)?.options ?? [];
    return Object.fromEntries([...options].map(([option, values]) => [option, values.at(-1)]));
  };
}

/**
 * Reads list items NAME or NAME:TYPE, each with the options of the group NAME.
 *
 * @param lists group -> the option that lists them
 */
export const listedIn =
  (file: string, lists: Record<string, string>): BackendFacts["enabled"] =>
  (files) => {
    const optionsOf = groupsIn(files[file]);
    const entries = Object.entries(lists).flatMap(
      ([group, option]) => optionsOf(group)[option]?.replaceAll(/\s/g, "").match(/[^,]+/g) ?? [],
    );
    return entries.map((entry) => {
      const [name = "", type] = entry.split(":");
      return { name, type, options: optionsOf(name) };
    });
  };

/** An annotation in the cluster, so that it also works for a rollback, which deploys an earlier stack file. */
export const ABANDON = "genestack.io/abandon";

/** Other ConfigMaps have files of these names too: those of the Jobs, and of earlier updates. */
export function mountedFiles(objects: KubeObject[], pod?: KubeObject["spec"]): MountedFiles {
  const mounted = configMapsOf(pod?.volumes ?? []);
  const maps = objects.filter(
    ({ kind, metadata }) => kind === "ConfigMap" && mounted.includes(metadata.name),
  );
  return Object.assign({}, ...maps.map(({ data }) => data));
}
