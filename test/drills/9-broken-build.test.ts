// @needs empty-cluster
import assert from "node:assert/strict";
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { allFiles } from "../../local/test/files";
import { standardSet } from "../../local/test/levels";
import { matching } from "../../local/test/select";
import { type Checkout, cloneProject } from "../support/checkout";

/** The broken e2e test needs no other service. */
const config = { "genestack:services": ["keystone"] };

let checkout: Checkout;
before(async () => void (checkout = await cloneProject()));
after(() => checkout?.remove());

/** Runs .ci/run on one file of its set, expects it to fail, and returns the output. */
async function failingBuild(file: string): Promise<string> {
  assert.ok(matching(allFiles(), standardSet).some(({ name }) => name === file));
  const overlay = join(checkout.folder, "..", "Pulumi.aio.yaml");
  writeFileSync(overlay, JSON.stringify({ config }));
  const { code, stdout, stderr } = await checkout.attempt(
    `TESTS=${file}`,
    `GENESTACK_OVERLAY=${overlay}`,
    ".ci/run",
  );
  assert.notEqual(code, 0);
  assert.ok(stdout.includes(`FAILED: ${file}`), stdout + stderr);
  return stdout;
}

test("A wrong golden file fails the build", async () => {
  appendFileSync(join(checkout.folder, "test/golden/aio/nova.yaml"), "broken: on purpose\n");
  assert.match(await failingBuild("test/golden/stacks.test.ts"), /-broken: on purpose/);
});

test("A failing e2e test fails the build", async () => {
  const file = "test/e2e/5-restore-service.test.ts";
  const source = `// @needs cloud
    import assert from "node:assert/strict";
    import { test } from "node:test";
    import { openstack } from "../support/cloud";
    test("broken on purpose", async () => assert.equal((await openstack("user", "show", "admin")).name, "other"));`;
  writeFileSync(join(checkout.folder, file), source);
  assert.match(await failingBuild(file), /actual: 'admin'/);
});
