import { join } from "node:path";
import { run } from "../../lib/run";
import { rangesOf } from "../../releases/catalogue/catalogue";
import type { PluginCatalogue, PluginSource } from "../../releases/catalogue/model";
import { services } from "../../settings/services";
import { pythonOf } from "./environments";

/** Options that every service gets from a library. */
const ofLibraries: Record<string, PluginSource> = {
  "key_manager.backend": "castellan.drivers",
  "oslo_messaging_notifications.driver": "oslo.messaging.notify.drivers",
  "audit_middleware_notifications.driver": "oslo.messaging.notify.drivers",
  "healthcheck.backends": "oslo.middleware.healthcheck",
};

const options = [...services, { name: "libraries", upstream: { plugins: ofLibraries } }].flatMap(
  ({ name, upstream }) =>
    Object.entries(upstream.plugins ?? {}).map(([option, source]) => ({ service: name, option, source })),
);

/** The plugins of each of `options`. */
async function listPlugins(release: string): Promise<string[][]> {
  const input = JSON.stringify(options.map(({ source }) => source));
  const env = { PYTHONWARNINGS: "ignore" };
  const output = await run(await pythonOf(release), [join(__dirname, "plugins.py")], { env, input });
  return JSON.parse(output) as string[][];
}

/** data/plugins.json, from the packages of the releases, which are in order. */
export async function catalogueOfPlugins(releases: string[]): Promise<PluginCatalogue> {
  const lists = new Map<string, string[][]>();
  for (const release of releases) lists.set(release, await listPlugins(release));
  const catalogue: PluginCatalogue = {};
  for (const [index, { service, option }] of options.entries()) {
    const pluginsIn = (release: string): string[] => lists.get(release)![index]!;
    const names = [...new Set(releases.flatMap(pluginsIn))].sort();
    const rangeOf = (name: string): string =>
      rangesOf(
        releases.filter((release) => pluginsIn(release).includes(name)),
        releases,
      ).join();
    (catalogue[service] ??= {})[option] = Object.fromEntries(names.map((name) => [name, rangeOf(name)]));
  }
  return catalogue;
}
