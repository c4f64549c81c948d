// @timeout 3600
import assert from "node:assert/strict";
import { test } from "node:test";
import { make } from "../support/cloud";

test("Tempest's smoke tests pass", async (context) => {
  const { code, stdout, stderr } = await make("tempest", "TESTS=smoke");
  assert.equal(code, 0, stdout + stderr);
  context.diagnostic(stdout);
});
