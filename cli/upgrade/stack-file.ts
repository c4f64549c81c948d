import { isAlias, isMap, isScalar, parseDocument } from "yaml";
import { releaseOf } from "../../releases/selection";
import type { ServiceName, Settings } from "../../settings/schema";
import { settingsOf } from "../images/stack";
import { withDraft, withSetting } from "../update/stack-file";

/** The settings of a stack file's text. */
export const readDraft = (stack: string, text: string): Promise<Settings> =>
  withDraft(text, (path) => settingsOf(stack, path));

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
