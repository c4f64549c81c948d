import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../lib/paths";
import type { Step } from "../support/preview";
import { inSandbox, plainProject } from "../support/sandbox";

/* `make lint` compiles this program. */

const program = JSON.stringify(join(project, "test/fixtures/programs/8a40adf"));
const files = { "Pulumi.yaml": plainProject, "index.ts": `export * from ${program};\n` };

for (const [stack, parent] of [
  ["cloud", "genestack:index:Cloud$"],
  ["components", ""],
] as const)
  test(`A program for commit 8a40adf previews its ${stack}`, async () => {
    const { code, stdout, stderr } = await inSandbox(stack, { files }, ({ pulumi }) =>
      pulumi("preview", "--json"),
    );
    assert.equal(code, 0, stdout + stderr);
    const urns = (JSON.parse(stdout) as { steps: Step[] }).steps.map(({ urn }) => urn);
    const placement = `urn:pulumi:${stack}::genestack::${parent}genestack:openstack:Placement`;
    assert.ok(urns.includes(`${placement}::placement`));
    assert.ok(
      urns.some((urn) => urn.startsWith(placement) && urn.endsWith("/Deployment/openstack/placement-api")),
    );
  });
