import assert from "node:assert/strict";
import { test } from "node:test";
import { readConfig } from "../../../cli/update/stack-file";
import { checkNewCloud } from "../../../components/checks/new-cloud";
import { project } from "../../../lib/paths";
import { shippedRelease } from "../../../releases/versions";
import { cloudSettings } from "../../../settings/read";

const shipped = (stack: string) =>
  Object.fromEntries(
    Object.entries(readConfig(`${project}/Pulumi.${stack}.yaml`)).map(([key, value]) => [
      key.replace("genestack:", ""),
      value,
    ]),
  );

/** The settings that a first update asks for. */
const missing = (settings: object) =>
  checkNewCloud(cloudSettings({ footprint: "base", domain: "cloud.example.org", ...settings })).map(
    ({ what, blocks }) => blocks === "a first update" && /genestack:([\w.]+)/.exec(what)![1],
  );

test("Both shipped stack files set the shipped release, and base lacks only its site's backup target", () => {
  for (const stack of ["aio", "base"]) assert.equal(shipped(stack).release, shippedRelease);
  const { internalTls, monitoring } = cloudSettings(shipped("base"));
  assert.deepEqual([internalTls, monitoring.enabled], [true, true]);
  assert.deepEqual(missing(shipped("base")), ["backup.target"]);
});

test("A new base gets no unsafe default without stating it", () => {
  assert.deepEqual(missing({}), ["release", "backup.target", "internalTls", "monitoring.enabled"]);
  // What Pulumi.yaml declares for settings that a stack file leaves out.
  assert.deepEqual(missing({ release: "", backup: {}, internalTls: {}, monitoring: {} }), missing({}));
  const stated = {
    backup: { target: { type: "volume" } },
    internalTls: false,
    monitoring: { enabled: false },
  };
  assert.deepEqual(missing({ ...stated, release: "2024.1" }), []);
  assert.deepEqual(missing({ ...stated, services: ["keystone"], keystone: { release: "2026.1" } }), []);
  assert.deepEqual(missing({ ...stated, keystone: { release: "2026.1" } }), ["release"]);
});

test("A restore, a move and aio need none of these settings", () => {
  assert.deepEqual(missing({ restore: { point: "latest" } }), []);
  assert.deepEqual(missing({ moveToCluster: "6f1c2a54-0d3b-4c1e-9a77-5b2f0e8d4c11" }), []);
  assert.deepEqual(missing({ footprint: "aio" }), []);
});
