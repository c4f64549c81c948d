import { parse } from "yaml";
import { describe, type KubeObject, podSpec, lastingName } from "../../components/chart/object";
import { checkChange } from "../../components/infrastructure/changes";
import { UserError } from "../../lib/error";
import { isIni, parseIni } from "../../releases/catalogue/ini";
import { tablesOf } from "../../releases/tables";
import { skippedRelease } from "../../releases/upgrades";
import { type CatalogueChange, catalogueChangesIn } from "./catalogue";
import { type Change, type Difference, type LastingChange, serviceOf } from "./changes";
import { lastingChangesOf } from "./lasting";
import { type ResourceChange, resourceChangesIn } from "./resources";
import { type Restart, restartIn } from "./restarts";

/** What a change of a stack means, in the order of its weight. */
export interface Consequences {
  /** Objects whose data would go with them. */
  lost: string[];
  added: string[];
  removed: string[];
  /** Services whose databases are brought to another release. */
  migrations: Migration[];
  irreversible: LastingChange[];
  catalogue: CatalogueChange[];
  resources: ResourceChange[];
  restarts: Restart[];
  options: OptionChange[];
  images: { service: string; from: string; to: string }[];
  sizes: { what: string; field: string; from: string; to: string }[];
  /** Settings that differ, of which nothing more is known. */
  encrypted: string[];
  /** All that change, by kind and name. */
  objects: string[];
}

export interface Migration {
  service: string;
  from: string;
  to: string;
  /** Whether the older release reads the new tables. */
  open: boolean;
}

export interface OptionChange {
  service: string;
  /** As a person finds it: `nova.conf [DEFAULT] debug`. */
  option: string;
  from?: string;
  to?: string;
}

export function consequencesOf({ changes, added, removed, encrypted = [] }: Difference): Consequences {
  const lasting = changes.filter(
    (change): change is Required<Change> => change.before !== undefined && change.after !== undefined,
  );
  // Two commits are compared without Pulumi, which would refuse it.
  for (const { before, after } of lasting) checkChange(before, after);
  return {
    lost: changes.filter(losesData).map(({ before }) => describe(before!)),
    ...{ added, removed },
    migrations: lasting.flatMap(migrationIn),
    irreversible: lastingChangesOf({ changes, added, removed }),
    catalogue: distinct(lasting.flatMap(catalogueChangesIn)),
    resources: changes.flatMap(resourceChangesIn),
    restarts: lasting.flatMap(restartIn),
    options: distinct(lasting.flatMap(optionsIn)),
    images: distinct(lasting.flatMap(imagesIn)),
    sizes: lasting.flatMap(sizesIn),
    encrypted,
    objects: changes.map(({ before, after = before! }) => `${after.kind} ${lastingName(after)}`),
  };
}

/** Kinds of objects with data -> whether it goes with them. */
const holders: Record<string, (object: KubeObject) => boolean> = {
  PersistentVolumeClaim: () => true,
  Namespace: () => true,
  MariaDB: () => true,
  RabbitmqCluster: () => true,
  Database: ({ spec }) => spec.cleanupPolicy !== "Skip",
  Vhost: ({ spec }) => spec.deletionPolicy !== "retain",
};

const losesData = ({ before, after, retained }: Change): boolean =>
  before !== undefined && after === undefined && !retained && (holders[before.kind]?.(before) ?? false);

/** The release that the tag of an image names. */
const releaseIn = (image: string): string | undefined => /:(20\d\d\.\d)/.exec(image)?.[1];

const containersOf = (object: KubeObject): { name: string; image: string }[] =>
  // Servers that operators run name their image alone.
  object.spec?.image
    ? [{ name: "server", image: object.spec.image }]
    : ((podSpec(object)?.containers ?? []) as { name: string; image: string }[]);

function migrationIn(change: Required<Change>): Migration[] {
  const { before, after } = change;
  if (after.kind !== "Job" || !/-db-sync$/.test(lastingName(after))) return [];
  const [from, to] = [before, after].map((object) => releaseIn(containersOf(object)[0]?.image ?? ""));
  // A return to an older release restores the tables, or keeps them.
  if (!from || !to || from >= to) return [];
  const service = serviceOf(after);
  // A preview without the cluster does not know what runs.
  const skipped = skippedRelease(service, from, to);
  if (skipped) throw new UserError(skipped.what, { remedy: skipped.remedy });
  return [{ service, from, to, open: tablesOf(service, to) === tablesOf(service, from) }];
}

function optionsIn(change: Required<Change>): OptionChange[] {
  const { before, after } = change;
  if (after.kind !== "ConfigMap") return [];
  return Object.keys({ ...before.data, ...after.data }).flatMap((file) => {
    const [old, now] = [before.data?.[file] ?? "", after.data?.[file] ?? ""].map((text) =>
      settingsIn(file, text),
    );
    const names = [...new Set([...old!.keys(), ...now!.keys()])];
    return names
      .filter((name) => old!.get(name) !== now!.get(name))
      .map((name) => ({
        ...{ service: serviceOf(change.after), option: `${file} ${name}` },
        ...{ from: old!.get(name), to: now!.get(name) },
      }));
  });
}

/** What a file sets, by group and option; nothing of programs. */
function settingsIn(file: string, text: string): Map<string, string> {
  if (isIni(file) && file !== "nginx.conf")
    return new Map(
      parseIni(text).groups.flatMap(({ name, options }) =>
        [...options].map(([option, values]): [string, string] => [`[${name}] ${option}`, values.join(", ")]),
      ),
    );
  if (!/\.ya?ml$/.test(file)) return new Map();
  return new Map(leaves("", parse(text)));
}

const leaves = (path: string, value: unknown): [string, string][] =>
  typeof value === "object" && value !== null && !Array.isArray(value)
    ? Object.entries(value).flatMap(([key, below]) => leaves(path ? `${path}.${key}` : key, below))
    : [[path, typeof value === "string" ? value : JSON.stringify(value ?? null)]];

function imagesIn(change: Required<Change>): Consequences["images"] {
  // Jobs run, and are gone.
  if (/Job$/.test(change.after.kind)) return [];
  const old = new Map(containersOf(change.before).map(({ name, image }) => [name, image]));
  return containersOf(change.after).flatMap(({ name, image }) => {
    const from = old.get(name);
    return from && from !== image ? [{ service: serviceOf(change.after), from, to: image }] : [];
  });
}

/** Fields that say how much there is of something, by kind. */
const sizes: Record<string, Record<string, (object: KubeObject) => unknown>> = {
  HorizontalPodAutoscaler: {
    "pods at least": ({ spec }) => spec.minReplicas,
    "pods at most": ({ spec }) => spec.maxReplicas,
  },
  StatefulSet: { pods: ({ spec }) => spec.replicas },
  MariaDB: {
    servers: ({ spec }) => spec.replicas,
    "memory of each": ({ spec }) => spec.resources?.requests?.memory,
    "volume of each": ({ spec }) => spec.storage?.size,
  },
  RabbitmqCluster: {
    brokers: ({ spec }) => spec.replicas,
    "memory of each": ({ spec }) => spec.resources?.requests?.memory,
    "volume of each": ({ spec }) => spec.persistence?.storage,
  },
  PersistentVolumeClaim: { size: ({ spec }) => spec.resources?.requests?.storage },
};

const sizesIn = ({ before, after }: Required<Change>): Consequences["sizes"] =>
  Object.entries(sizes[after.kind] ?? {}).flatMap(([field, read]) => {
    const [from, to] = [before, after].map((object) => String(read(object) ?? "none"));
    return from === to ? [] : [{ what: after.metadata.name, field, from: from!, to: to! }];
  });

const distinct = <Item>(items: Item[]): Item[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];
