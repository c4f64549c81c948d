import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";

/** The paths that an access rule's pattern matches. */
async function matching(pattern: string, paths: string[]): Promise<string[]> {
  const script = `
import json, sys, types
sys.modules["advisories"] = types.SimpleNamespace(Function=None, around=lambda *_: lambda wrapper: wrapper)
sys.path.append("${programs}")
from ossa_2026_052 import matches
print(json.dumps([path for path in sys.argv[2:] if matches(None, path, sys.argv[1])]))`;
  const { stdout, stderr } = await python(["-c", script, pattern, ...paths]);
  assert.equal(stderr, "");
  return JSON.parse(stdout);
}

test("* and {name} match within one segment, and ** across segments", { skip }, async () => {
  const paths = ["/servers/", "/servers/1", "/servers/1/ips", "/servers/1/2/ips", "/servers//ips"];
  assert.deepEqual(await matching("/servers/*", paths), ["/servers/1"]);
  assert.deepEqual(await matching("/servers/{id}/ips", paths), ["/servers/1/ips"]);
  assert.deepEqual(await matching("/servers/**/ips", paths), paths.slice(2));
  assert.deepEqual(await matching("/servers/**", paths), paths);
});

test("Other characters match only themselves", { skip }, async () => {
  assert.deepEqual(await matching("/v2.1/(a+)", ["/v2.1/(a+)", "/v2x1/(a+)", "/v2.1/aa"]), ["/v2.1/(a+)"]);
});

test("Many wildcards do not backtrack on a long path", { skip, timeout: 60_000 }, async () => {
  const path = `/${"a".repeat(60_000)}`;
  assert.deepEqual(await matching(`/${"**a".repeat(70)}b`, [path, `${path}b`]), [`${path}b`]);
});
