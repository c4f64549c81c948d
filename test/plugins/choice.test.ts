import assert from "node:assert/strict";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";

test("A cloud goes on with the Pulumi that made it when another one comes on PATH", async () => {
  const folder = mkdtempSync(join(tmpdir(), "genestack-choice-"));
  try {
    const other = join(folder, "pulumi");
    // New enough, and its plugins can be had.
    writeFileSync(other, "#!/bin/sh\necho v3.999.0\n");
    chmodSync(other, 0o755);
    const script = `require("./local/pulumi").installPulumi().then(({ env }) => console.log(env.PULUMI_HOME))`;
    const answer = await run("node", ["--import", "tsx", "--eval", script], {
      cwd: project,
      env: { PATH: `${folder}:${process.env.PATH}` },
    });
    assert.equal(answer.trim(), process.env.PULUMI_HOME);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
