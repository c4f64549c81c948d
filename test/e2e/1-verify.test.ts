// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { assertVerified } from "../support/ceph";
import { endpoints } from "../support/cloud";

test("genestack verify passes, and calls every service that has an endpoint", async () => {
  const { passed } = await assertVerified();
  assert.deepEqual(
    passed.filter((step) => step.startsWith("call ")).sort(),
    Object.keys(await endpoints())
      .map((service) => `call ${service}`)
      .sort(),
  );
});
