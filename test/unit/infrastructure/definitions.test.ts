import assert from "node:assert/strict";
import { test } from "node:test";
import { undescribed } from "../../../components/infrastructure/undescribed";

test("A schema loses its descriptions, and nothing that is called description", () => {
  const property = { type: "string", default: { description: "kept" } };
  assert.deepEqual(
    undescribed({
      description: "What it is.",
      properties: { description: { ...property, description: "What that is." } },
      anyOf: [{ description: "One.", required: ["description"] }],
    }),
    { properties: { description: property }, anyOf: [{ required: ["description"] }] },
  );
});
