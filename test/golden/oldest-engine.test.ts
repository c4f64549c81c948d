import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { buildGo } from "../../images/tools/go";
import { run } from "../../lib/run";
import { engineProgram, oldestVersion } from "../../local/pulumi";
import { everything, previewSteps } from "../support/preview";

test(`Pulumi ${oldestVersion} previews the same resources for all services`, async () => {
  const engine = await buildGo(engineProgram("test/support/oldest-engine", oldestVersion));
  process.env.PATH = `${dirname(engine)}:${process.env.PATH}`;
  assert.equal((await run("pulumi", ["version"])).trim(), `v${oldestVersion}`);
  const steps = await previewSteps("base", everything);
  const expected = readFileSync(join(__dirname, "optional", "urns-base.txt"), "utf8").match(/^urn:\S+/gm)!;
  // Default providers are named after what the engine has resolved.
  const declared = (urns: string[]) => urns.filter((urn) => !/::default(_\w+)?$/.test(urn)).sort();
  assert.deepEqual(declared(steps.map(({ urn }) => urn)), declared(expected));
});
