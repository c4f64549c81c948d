import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { step } from "../../lib/progress";
import { versions } from "../../releases/versions";
import { pythonOf } from "./environments";
import { extract } from "./extract";
import { format } from "./format";
import { type Extract, merge } from "./merge";
import { catalogueOfPlugins } from "./plugins";
import { listPolicies, mergePolicies, type ServiceRules } from "./policies";
import { writeTypes } from "./write-types";

/** Releases in order, with those of the version table first: every service is known from its own on. */
const releases = ["2024.1", "2024.2", "2025.1", "2025.2", "2026.1", "2026.2"];

/** `npm run catalogue`: writes releases/catalogue/data from the packages of the releases, and the types from that. */
async function main(): Promise<void> {
  const extracts = new Map<string, Extract>();
  const rules = new Map<string, ServiceRules[]>();
  for (const release of releases) {
    const skyline = release >= versions.skyline;
    extracts.set(
      release,
      await step(`list the options of OpenStack ${release}`, () => extract(release, skyline)),
    );
    rules.set(release, await listPolicies(await pythonOf(release)));
  }
  const { libraries, services } = merge(extracts);
  const policies = mergePolicies(rules);
  const plugins = await catalogueOfPlugins(releases);
  const folder = join(project, "releases", "catalogue", "data");
  mkdirSync(folder, { recursive: true });
  for (const [name, catalogue] of Object.entries({ libraries, plugins, policies, ...services }))
    writeFileSync(join(folder, `${name}.json`), format(catalogue));
  writeTypes();
}

void main().catch((error: Error) => {
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
});
