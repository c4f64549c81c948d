import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import Ajv from "ajv";
import { parse } from "yaml";
import { project } from "../../lib/paths";
import { generatedFiles } from "../../local/reference";
import { descriptions, readSchema } from "../../local/reference/settings";
import { stackSchema } from "../../local/reference/stack-schema";
import { cloudSettings } from "../../settings/read";
import { yamlExamples } from "../support/manual";

const read = (path: string) => readFileSync(join(project, path), "utf8");
const ajv = new Ajv({ strict: false, validateFormats: false });
const { root, settings } = readSchema();

test("The generated files are up to date", () => {
  for (const [path, text] of Object.entries(generatedFiles()))
    assert.ok(read(path) === text, `${path} is stale; run make reference`);
});

test("Every setting has a description and an example, and every description a setting", () => {
  const undocumented = settings.filter(
    ({ isLeaf, key }) => isLeaf && descriptions[key!]?.example === undefined,
  );
  assert.deepEqual(
    undocumented.map(({ path }) => path),
    [],
  );
  assert.deepEqual(
    Object.keys(descriptions).filter((name) => !settings.some(({ key }) => key === name)),
    [],
  );
});

test("Every example has its setting's type", () => {
  for (const [name, { example, alsoAccepts = false }] of Object.entries(descriptions)) {
    if (example === undefined) continue;
    const nodes = settings.filter(({ key }) => key === name).map(({ node }) => node);
    const type = { anyOf: [...nodes.slice(0, 6), alsoAccepts], definitions: root.definitions };
    assert.ok(ajv.validate(type, example), `${name}: ${ajv.errorsText()}`);
  }
});

test("The examples of OpenStack options and policies are valid for Nova", () => {
  const nova = Object.fromEntries(
    ["release", "config", "unchecked", "policies"].map((key) => [
      key,
      descriptions[`SERVICE.${key}`]!.example,
    ]),
  );
  assert.equal(
    cloudSettings({ footprint: "base", domain: "cloud.example.org", nova }).nova.release,
    "2025.1",
  );
});

test("The JSON Schema accepts the stack files and the manual's examples, and refuses mistakes", () => {
  const validate = ajv.compile(stackSchema());
  const files = ["Pulumi.aio.yaml", "Pulumi.base.yaml", "local/stacks/Pulumi.base.yaml"];
  const valid = [
    ...files.map((path) => parse(read(path)).config),
    ...yamlExamples().map(({ config }) => config),
    { "kubernetes:context": "dfw", "genestack:retainData": false, "genestack:nova": { release: 2025.1 } },
  ];
  for (const config of valid) assert.ok(validate({ config }), ajv.errorsText(validate.errors));
  for (const config of [
    { "genestack:footprnt": "aio" },
    { "genestack:nova": { consol: "none" } },
    { "genestack:database": { replicas: "three" } },
    { "genestack:glance": { patches: [{ patch: {} }] } },
  ])
    assert.ok(!validate({ config }), JSON.stringify(config));
});
