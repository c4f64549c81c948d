import { isAlias, isMap, isScalar, parseDocument } from "yaml";
import { releaseOf } from "../../releases/selection";
import { overlaid, overlayOf } from "../../settings/overlay";
import type { ServiceName, Settings } from "../../settings/schema";
import { settingsOf } from "../images/stack";
import { shortName } from "../stack";
import { withDraft, withSetting } from "../update/stack-file";

/** The settings of a stack file's text. Unlike `settingsOf`, it keeps the release and image of a service that has an encrypted value. */
export const readDraft = (stack: string, text: string): Promise<Settings> =>
  withDraft(text, async (path) => {
    const settings = await settingsOf(stack, path);
    const config = overlaid(overlaid({}, path), overlayOf(shortName(stack)));
    const services = settings.services.map((service) => {
      const { release, image } = JSON.parse(config[`genestack:${service}`] || "{}");
      return [service, { ...settings[service], release: release?.toString(), image }];
    });
    return { ...settings, ...Object.fromEntries(services) };
  });

export const releasesOf = (settings: Settings): Record<string, string> =>
  Object.fromEntries(settings.services.map((service) => [service, releaseOf(settings, service)]));

/** A stack file with a service's own release set, or removed if it is undefined. An alias is left as it is. */
export function withRelease(text: string, service: ServiceName, release: string | undefined): string {
  const key = `genestack:${service}`;
  const document = parseDocument(text, { schema: "failsafe" });
  const node = document.getIn(["config", key], true);
  if (isAlias(node)) return text;
  // `pulumi config set` without --path stores an object as JSON text.
  if (isScalar(node) && String(node.value).startsWith("{"))
    return withSetting(text, key, JSON.stringify({ ...JSON.parse(String(node.value)), release }));
  if (!isMap(node)) return withSetting(text, key, release && { release });
  if (release === undefined) node.delete("release");
  else node.set("release", release);
  if (node.items.length === 0 && !node.anchor) document.deleteIn(["config", key]);
  return document.toString({ lineWidth: 0 });
}
