import { optionFiles as files } from "../services";
import {
  type FileOptions,
  type Group,
  groupKey,
  optionsFor,
  originOf,
  type ServiceOptions,
} from "./catalogue";
import { pluginOptions } from "./keystoneauth";
import type { Groups, Option } from "./model";
import { optionsOfLibraries } from "./unlisted-options";

const complete = new WeakMap<FileOptions, FileOptions>();

/** A file with all that the service reads from it: what it lists comes first. */
export function withUnlisted(known: ServiceOptions, file: FileOptions): FileOptions {
  if (!complete.has(file)) complete.set(file, completed(known, file));
  return complete.get(file)!;
}

function completed(known: ServiceOptions, file: FileOptions): FileOptions {
  const result = withRegistered(known, file);
  for (const [other, names] of filesTogether(known, file))
    addAll(result.groups, groupsNamed(withRegistered(known, other), names));
  for (const group of result.groups.values()) if (readsAuthSection(group)) addOptions(group, pluginOptions);
  return result;
}

/** Files that programs read together with one, and which of their groups may stand in it. */
function filesTogether(
  known: ServiceOptions,
  { file, release }: FileOptions,
): [file: FileOptions, groups: string[]][] {
  const { base, together = {} } = files[originOf(file)] ?? {};
  const all = [...(base ? [[base, ["*"]] as const] : []), ...Object.entries(together)];
  return all.flatMap(([others, groups]) =>
    (others === "*" ? known.files(release) : [others])
      .map((other) => known.file(other, release))
      .filter((other) => other !== undefined)
      .map((other): [FileOptions, string[]] => [other, [...groups]]),
  );
}

/** The file that all programs read which read one: all of it may stand there. */
export const baseOf = (name: string): string | undefined => files[originOf(name)]?.base;

/** A file with what the service and its libraries register for it by themselves. */
export function withRegistered(known: ServiceOptions, file: FileOptions): FileOptions {
  const { release } = file;
  const origin = originOf(file.file);
  const { listedSince = {}, privsep = [], anyValue = [] } = files[origin] ?? {};
  const groups = new Map<string, Group>(
    [...file.groups].map(([key, { name, options }]) => [key, { name, options: new Map(options) }]),
  );
  for (const [name, since] of Object.entries(listedSince))
    if (release < since) addAll(groups, groupsNamed(known.file(file.file, since), [name]));
  const [privileged] = groupsNamed(file, ["privsep"]);
  if (privileged)
    addAll(
      groups,
      privsep.map((name) => ({ ...privileged, name })),
    );
  for (const library of known.libraries(file.file, release))
    addAll(groups, groupsOf(optionsOfLibraries[library], release));
  addAll(groups, groupsOf(files[origin]?.unlisted, release));
  for (const { options } of groups.values())
    for (const name of anyValue)
      if (options.has(name)) options.set(name, { type: "other", default: options.get(name)!.default });
  return { ...file, groups };
}

/** keystoneauth takes `auth_section` wherever it takes `auth_type`; Castellan's [key_manager] has one of its own. */
function readsAuthSection({ name, options }: Group): boolean {
  return options.has("auth_type") && options.has("auth_url") && name !== "key_manager";
}

function groupsNamed(file: FileOptions | undefined, names: string[]): Group[] {
  const groups = [...(file?.groups ?? [])];
  return groups.filter(([key]) => names.includes("*") || names.includes(key)).map(([, group]) => group);
}

/** The groups that have options in a release. */
function groupsOf(groups: Groups = {}, release: string): Group[] {
  return Object.entries(groups)
    .map(([name, options]) => ({ name, options: optionsFor(options, release) }))
    .filter(({ options }) => options.size > 0);
}

function addAll(target: Map<string, Group>, groups: Iterable<Group>): void {
  for (const { name, options } of groups) {
    const known = target.get(groupKey(name));
    if (known) addOptions(known, Object.fromEntries(options));
    else target.set(groupKey(name), { name, options: new Map(options) });
  }
}

function addOptions({ options }: Group, more: Record<string, Option>): void {
  for (const [option, type] of Object.entries(more)) if (!options.has(option)) options.set(option, type);
}
