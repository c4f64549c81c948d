import assert from "node:assert/strict";
import { test } from "node:test";
import type { Copy } from "../../cli/images/registry";
import { network } from "../../local/node/node";
import { genestack } from "../support/operator";

const json = async (...args: string[]) => JSON.parse(await genestack(...args, "--stack=aio", "--json"));

test("check --json has no findings on the cluster that runs the stack", async () => {
  const { stack, findings, advice, notRun } = await json("check");
  assert.deepEqual([stack, findings, advice], ["aio", [], []]);
  assert.ok(notRun.every(({ hasFailed }) => !hasFailed));
});

test("images push --json copies nothing to the registry that make up has filled", async () => {
  const registry = `${network.machine}:5000`;
  const pushed = await json("images", "push", registry, "--insecure");
  const { images, missing } = pushed as { images: Copy[]; missing: string[] };
  assert.ok(images.some(({ image }) => image === `${registry}/openstack:2026.1`));
  assert.deepEqual([images.filter(({ copied }) => copied), missing], [[], []]);
});
