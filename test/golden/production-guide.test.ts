import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { blockWith } from "../support/manual";
import { inSandbox } from "../support/sandbox";

test("The production guide's stack file passes the preview and the policy pack, without a cluster", async () => {
  // As it is printed, and not over the shipped file, which would hide a missing setting.
  const files = { "Pulumi.base.yaml": blockWith("docs/start/production.md", "genestack:footprint") };
  const { code, stdout, stderr } = await inSandbox("base", { files, links: ["index.ts"] }, ({ pulumi }) =>
    pulumi("preview", "--policy-pack", join(project, "policy")),
  );
  assert.equal(code, 0, stdout.slice(-3000) + stderr);
  assert.match(stdout, /genestack@v/, "the policy pack has run");
  assert.match(stdout, /cinder-volume-ceph/);
  assert.doesNotMatch(stdout, /\[mandatory\]|warning: rule /);
});
