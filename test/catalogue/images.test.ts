import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { programText, withImports } from "../../components/service/program";
import { hasScript } from "../../components/service/script-files";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { goldenObjects, podsOf } from "../support/golden";

/** The packages of services that are not named as the services are. */
const packages: Record<string, string> = { heat: "openstack-heat", placement: "openstack-placement" };

/** Modules that programs import only where settings/images.ts gives them the image of this service. */
const imageWith: Record<string, string> = { boto3: "cinder", botocore: "cinder" };

/** Modules that a program imports, itself or by the programs beside it. */
const importsOf = (program: string): string[] =>
  withImports([program])
    .flatMap((file) => [...programText(file).matchAll(/^\s*(?:from|import) ([a-z]\w*)/gm)])
    .map(([, module]) => module!)
    .filter((module) => !hasScript(`${module}.py`));

/** wsgi_loader.py imports PasteDeploy only for an application that is a paste pipeline. */
const isLoaded = (module: string, containerJson: string): boolean =>
  module !== "paste" || containerJson.includes("--set=application=config:");

test("The public image of each service has what the programs import that run in it", async () => {
  const wanted: Record<string, Set<string>> = {};
  for (const { containers } of podsOf(goldenObjects("base")))
    for (const container of containers) {
      const [, service] = /^quay\.io\/airshipit\/(\w+):2024\.1-/.exec(container.image) ?? [];
      if (service === undefined) continue;
      const json = JSON.stringify(container);
      for (const [, program] of json.matchAll(/["=]\/programs\/(\w+\.py)"/g))
        for (const module of importsOf(program!).filter((name) => isLoaded(name, json))) {
          const owner = imageWith[module] ?? service;
          (wanted[packages[owner] ?? owner] ??= new Set()).add(module);
        }
    }
  assert.ok(wanted["openstack-placement"]!.has("keystoneauth1"));
  assert.ok(wanted.barbican!.has("paste"));
  const input = JSON.stringify(wanted, (_, value) => (value instanceof Set ? [...value] : value));
  const missing = JSON.parse(await run(await pythonOf("2024.1"), [join(__dirname, "imports.py")], { input }));
  assert.deepEqual(missing, Object.fromEntries(Object.keys(wanted).map((service) => [service, []])));
});
