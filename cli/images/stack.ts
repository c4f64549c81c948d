import { imagesToBuild } from "../../images";
import { debianImages, programImages, registry } from "../../images/definitions";
import { publishedAs } from "../../releases/images";
import { versions } from "../../releases/versions";
import { imagesOf } from "../../settings/images";
import { overlaid, overlayOf } from "../../settings/overlay";
import type { Settings } from "../../settings/schema";
import { refuseWithoutSettings, shortName, stackFile } from "../stack";

/** The settings in a stack's file, or in a draft of it, except the encrypted ones. */
export async function settingsOf(stack: string, file = stackFile(stack)): Promise<Settings> {
  refuseWithoutSettings(stack, file);
  const config = overlaid(overlaid({}, file), overlayOf(shortName(stack)));
  const { readSettings } = await import("../../settings/read");
  // These two decide which images a service runs, whatever else it has encrypted.
  const recovered = Object.keys(versions)
    .map((service) => `genestack:${service}`)
    .filter((key) => isEncrypted(config[key] ?? ""))
    .map((key) => [key, JSON.stringify(JSON.parse(config[key]!), ["release", "image", "secure"])]);
  return readSettings(readableConfig({ ...config, ...Object.fromEntries(recovered) }));
}

export const isEncrypted = (setting: string): boolean => setting.includes('"secure":"');

/** What is encrypted, a password, only Pulumi can read. */
export const readableConfig = (config: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(config).filter(([, text]) => !isEncrypted(text)));

/** Names and tags that a stack's images have in a registry of one's own, such as `mariadb:11.8`. */
const namesOf = (settings: Settings): string[] =>
  imagesOf({ ...settings, imageRegistry: registry }).flatMap(
    (reference) => nameIn(registry, reference) ?? [],
  );

/** A published image, and its name in a registry of one's own. */
export interface PublishedImage {
  name: string;
  reference: string;
}

/** The images of a stack, by where a registry of one's own has them from. One that nobody has is an error. */
export function originsOf(settings: Settings): { built: string[]; published: PublishedImage[] } {
  const names = namesOf(settings);
  const others = names.filter((name) => !buildable.includes(name));
  const published = others.flatMap((name) => {
    const reference = publishedAs(name);
    return reference === undefined ? [] : { name, reference };
  });
  const known = published.map(({ name }) => name);
  // It refuses them with the releases that can be built.
  imagesToBuild(others.filter((name) => !known.includes(name)).map((name) => `${registry}/${name}`));
  return { built: names.filter((name) => buildable.includes(name)), published };
}

/** The name that an image has in a registry; undefined where it is of another one. */
export function nameIn(registry: string, reference: string): string | undefined {
  const [name = ""] = reference.split("@");
  return registry !== "" && name.startsWith(`${registry}/`) ? name.slice(registry.length + 1) : undefined;
}

/** Names of all images that can be built. */
export const buildable: string[] = [...programImages, ...debianImages].map(({ reference }) =>
  nameIn(registry, reference)!,
);
