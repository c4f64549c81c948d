import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";

const home = mkdtempSync(join(tmpdir(), "genestack-build-cache-"));
// Before lib/paths is loaded.
process.env.XDG_CACHE_HOME = home;
delete process.env.GOCACHE;
after(() => rmSync(home, { recursive: true }));

test("Go's build cache is kept while a build runs, and is deleted afterwards", async () => {
  const { cached } = await import("../../../lib/cache");
  const { compilerEnvironment, discardBuildCache } = await import("../../../images/tools/compiler");
  const compiled = join(compilerEnvironment.GOCACHE, "package-d");
  assert.ok(compiled.startsWith(home));
  mkdirSync(compilerEnvironment.GOCACHE, { recursive: true });
  writeFileSync(compiled, "");

  await cached("tool", "1", "build tool", async () => discardBuildCache());
  assert.ok(existsSync(compiled));

  discardBuildCache();
  assert.deepEqual(readdirSync(join(home, "genestack")), ["tool-1"]);
  assert.doesNotThrow(discardBuildCache);
});
