import assert from "node:assert/strict";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parse, stringify } from "yaml";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { apiPorts } from "../../releases/services";
import { serviceNames } from "../../settings/schema";
import { everything, objectsOf, previewSteps, type Step } from "../support/preview";
import { inSandbox } from "../support/sandbox";

const removed = ["blazar", "freezer", "zaqar"];
const lists = [
  "components/openstack/definitions.ts",
  "components/openstack/index.ts",
  "releases/versions.ts",
];
const source = ["index.ts", "cli", "components", "images", "lib", "local", "policy", "releases", "settings"];

/** Generated files and lock files. */
const notChecked = ["releases/catalogue/data", "releases/catalogue/types", "*.json", "images/requirements"];

for (const service of removed)
  test(`Outside its folder, only the lists name ${service}`, async () => {
    const excluded = [
      ...notChecked,
      `components/openstack/${service}`,
      ...(service === "blazar" ? ["components/openstack/nova"] : []),
    ];
    const paths = [...source, ...excluded.map((path) => `:!${path}`)];
    const found = await run(
      "git",
      ["grep", "--ignore-case", "--files-with-matches", service, "--", ...paths],
      { cwd: project },
    );
    assert.deepEqual(found.trim().split("\n"), lists);
  });

test("Without their folders and lines, the source compiles and the other services render as before", async () => {
  const overlay = {
    ...everything,
    "genestack:services": serviceNames.filter((name) => !removed.includes(name)),
  };
  const { config } = parse(readFileSync(join(project, "Pulumi.base.yaml"), "utf8"));
  const files = { "Pulumi.base.yaml": stringify({ config: { ...config, ...overlay } }) };
  const after = await inSandbox("base", { files }, async ({ folder, pulumi }) => {
    for (const path of source) cpSync(join(project, path), join(folder, path), { recursive: true });
    symlinkSync(join(project, "charts"), join(folder, "charts"));
    for (const service of removed) rmSync(join(folder, "components/openstack", service), { recursive: true });
    const lines = new RegExp(`^.*\\b(${removed.join("|")})\\b.*\\n`, "gm");
    for (const list of lists)
      writeFileSync(join(folder, list), readFileSync(join(project, list), "utf8").replace(lines, ""));
    mkdirSync(join(folder, "docs/reference"), { recursive: true });
    await run("node", ["--import", "tsx", "local/reference/main.ts"], { cwd: folder });
    const check = {
      extends: "./tsconfig.json",
      compilerOptions: { incremental: false, tsBuildInfoFile: null },
      include: source,
    };
    writeFileSync(join(folder, "check.json"), JSON.stringify(check));
    await run("npx", ["tsc", "--project", "check.json"], { cwd: folder });
    const { code, stdout, stderr } = await pulumi("preview", "--json");
    assert.equal(code, 0, stdout + stderr);
    return (JSON.parse(stdout) as { steps: Step[] }).steps;
  });
  const byUrn = (steps: Step[]) =>
    new Map(objectsOf(steps).map(({ urn, object }) => [urn, JSON.stringify(object)]));
  const before = await previewSteps("base", overlay);
  // Heat may call every API that it has resource types for, whether or not it is deployed.
  const closed = [apiPorts.blazar, apiPorts.zaqar];
  for (const { object } of objectsOf(before))
    if (object.kind === "NetworkPolicy" && object.metadata.name.startsWith("heat") && object.spec.egress)
      object.spec.egress = object.spec.egress.filter(({ ports }: any) => !closed.includes(ports?.[0].port));
  const [old, now] = [byUrn(before), byUrn(after)];
  const changed = [...new Set([...old.keys(), ...now.keys()])].filter((urn) => old.get(urn) !== now.get(urn));
  assert.ok(old.size > 800, `only ${old.size} objects`);
  assert.deepEqual(changed, []);
});
