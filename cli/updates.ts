import { type Journal, readJournal } from "../components/live/journal";
import { UserError } from "../lib/error";
import { kubectl } from "../lib/kube/client";
import { attempt, run } from "../lib/run";
import { versions } from "../releases/versions";

/** A record of Pulumi's: `pulumi stack history --json`. */
export interface PulumiUpdate {
  version: number;
  kind: string;
  startTime: string;
  endTime?: string;
  environment: Record<string, string>;
  config?: Record<string, { value?: string; objectValue?: unknown; secret: boolean }>;
  result: string;
  resourceChanges?: Record<string, number>;
}

/** Something that is not as it was at the update before: what it was, and what it is. */
export type Changes = Record<string, [before: string | undefined, after: string | undefined]>;

export interface Update {
  /** Counted from the first one on. Pulumi's own service numbers updates as well; files and buckets do not. */
  number: number;
  /** `update`, `refresh`, `destroy` and others. */
  kind: string;
  start: string;
  /** Who ran it, and the passwords that it rotated, if the cluster has a record of them. */
  user?: string;
  rotated: string[];
  result: string;
  /** What was deployed, and who wrote it; undefined outside of a git repository. */
  commit?: string;
  author?: string;
  /** Whether files were other than in the commit. */
  dirty: boolean;
  /** Number of objects by what was done to them. */
  objects: Record<string, number>;
  /** By service. Its tables were migrated with it. */
  releases: Changes;
  /** By path, such as `genestack:nova.compute.driver`. */
  settings: Changes;
}

/** The updates of a stack, the newest first, as the Pulumi program of a folder knows them. */
export async function readUpdates(stack: string, folder: string): Promise<Update[]> {
  const [records, journal] = await Promise.all([readRecords(stack, folder), journalIfReadable()]);
  return updatesOf(records, await releasesAt(records, folder), journal);
}

/** The history needs no cluster. */
const journalIfReadable = (): Promise<Journal | undefined> => readJournal(kubectl, 5).catch(() => undefined);

function detailsOf(
  { startTime, endTime = startTime }: PulumiUpdate,
  journal: Journal,
): Pick<Update, "user" | "rotated"> {
  // The history has whole seconds.
  const [start, end] = [Date.parse(startTime), Date.parse(endTime) + 1000];
  const entries = journal.filter(({ time }) => time >= start && time < end);
  return {
    user: entries.find(({ user }) => user)?.user,
    rotated: entries.flatMap(({ rotated }) => rotated ?? []).sort(),
  };
}

/** The same as Pulumi has them. */
export async function readRecords(stack: string, folder: string): Promise<PulumiUpdate[]> {
  if ((await attempt("sh", ["-c", "command -v pulumi"])).code !== 0)
    throw new UserError("pulumi is not on PATH", {
      remedy: ". .genestack/env, or install it: https://www.pulumi.com/docs/install",
    });
  // All of them: by default it gives the last ten, and each update would have another number after the next one.
  const args = ["stack", "history", "--json", "--page-size", "0", "--stack", stack];
  const json = await run("pulumi", args, { cwd: folder });
  return JSON.parse(json || "[]") as PulumiUpdate[];
}

/** The releases that the commits of updates deploy where settings name none. */
export async function releasesAt(records: PulumiUpdate[], folder: string): Promise<ReleasesOf> {
  const commits = new Set(records.flatMap(({ environment }) => environment["git.head"] ?? []));
  const defaults = new Map<string, Record<string, string>>();
  for (const commit of commits) defaults.set(commit, await defaultReleases(commit, folder));
  return (commit) => defaults.get(commit) ?? {};
}

/** Releases of services by their names, given a commit. */
export type ReleasesOf = (commit: string) => Record<string, string>;

/** Releases that a commit deploys where settings name none; nothing where the commit is not here, or is of another program. */
async function defaultReleases(commit: string, folder: string): Promise<Record<string, string>> {
  const { stdout } = await attempt("git", ["show", `${commit}:releases/versions.ts`], { cwd: folder });
  const lines = stdout.matchAll(/^ +(\w+): "(\d{4}\.\d)",$/gm);
  return Object.fromEntries([...lines].map(([, service, release]) => [service!, release!]));
}

/** @param records the newest first, as Pulumi gives them */
export function updatesOf(records: PulumiUpdate[], defaults: ReleasesOf, journal: Journal = []): Update[] {
  const all = records.map((record, index): Omit<Update, "releases" | "settings"> & Known => {
    const { kind, startTime, result, environment, resourceChanges = {} } = record;
    const objects = Object.entries(resourceChanges).filter(([action]) => action !== "same");
    const [commit, settings] = [environment["git.head"], settingsOf(record)];
    return {
      ...{ number: numberOf(records, index), kind, start: startTime, result },
      ...detailsOf(record, journal),
      objects: Object.fromEntries(objects),
      ...{ commit, author: environment["git.author"], dirty: environment["git.dirty"] === "true" },
      known: { settings, releases: releasesIn(record, defaults) },
    };
  });
  return all.map(({ known, ...update }, index) => {
    // The first one has changed nothing: it has made everything.
    const before = all[index + 1]?.known ?? known;
    return {
      ...update,
      releases: changes(before.releases, known.releases),
      settings: changes(before.settings, known.settings),
    };
  });
}

/** Pulumi's own service numbers updates; files and buckets do not. */
const numberOf = (records: PulumiUpdate[], index: number): number =>
  records[index]!.version || records.length - index;

/** The update that has a number in the whole history of a stack. */
export const recordOf = (records: PulumiUpdate[], number: number): PulumiUpdate | undefined =>
  records.find((_, index) => numberOf(records, index) === number);

interface Known {
  known: Record<"settings" | "releases", Record<string, string>>;
}

/** Paths with their values. Secrets are all the same here: only Pulumi can read them. */
const settingsOf = ({ config = {} }: PulumiUpdate): Record<string, string> =>
  Object.fromEntries(
    Object.entries(config).flatMap(([key, { value, objectValue, secret }]) =>
      leaves(key, secret ? "[secret]" : (objectValue ?? value)),
    ),
  );

function leaves(path: string, value: unknown): [path: string, value: string][] {
  if (typeof value === "object" && value !== null && !Array.isArray(value))
    return Object.entries(value).flatMap(([key, below]) => leaves(`${path}.${key}`, below));
  return [[path, typeof value === "string" ? value : JSON.stringify(value ?? null)]];
}

/** The releases of an update's services: those that its settings name, and the defaults of its commit if that is known. */
export function releasesIn(record: PulumiUpdate, defaults: ReleasesOf): Record<string, string> {
  const settings = settingsOf(record);
  const commit = record.environment["git.head"];
  const releases = { ...(commit ? defaults(commit) : {}) };
  const cloudRelease = settings["genestack:release"];
  if (cloudRelease) for (const service of Object.keys(versions)) releases[service] = cloudRelease;
  for (const [path, release] of Object.entries(settings)) {
    const [, service] = /^genestack:(\w+)\.release$/.exec(path) ?? [];
    if (service) releases[service] = release;
  }
  const services = JSON.parse(settings["genestack:services"] ?? "null") as string[] | null;
  return Object.fromEntries(
    Object.entries(releases).filter(([service]) => !services || services.includes(service)),
  );
}

function changes(before: Record<string, string>, after: Record<string, string>): Changes {
  const names = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  const changed = names.filter((name) => before[name] !== after[name]);
  return Object.fromEntries(changed.map((name) => [name, [before[name], after[name]]]));
}
