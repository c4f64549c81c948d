import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";

const files = {
  "lib/error.ts": "export {};",
  "local/up.ts": 'import "../lib/error"; export type Up = string;',
  "cli/main.ts": 'import type { Up } from "../local/up"; export type Main = Up;',
  "components/openstack/nova/index.ts": 'import "../neutron/settings";',
  "components/openstack/nova/settings.ts": "export {};",
  "components/openstack/neutron/index.ts": 'import "../nova/settings";',
  "components/openstack/neutron/settings.ts": "export {};",
};

test("The import rules refuse a later layer, even for a type, and a cycle between services", async (context) => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-layers-"));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const args = ["--config", join(project, ".dependency-cruiser.cjs"), "."];
  const { code, stdout } = await attempt(join(project, "node_modules/.bin/depcruise"), args, { cwd: folder });
  assert.notEqual(code, 0);
  assert.match(stdout, /cli-imports-a-later-layer: cli\/main\.ts/);
  assert.match(stdout, /cycle-between-services: components\/openstack\/n/);
  assert.doesNotMatch(stdout, /local-imports/);
});
