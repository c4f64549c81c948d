// @needs small-base
import assert from "node:assert/strict";
import { test } from "node:test";
import { kubectl } from "../support/cloud";
import { gatewayPods, nodeOf, primary } from "../support/ha/cluster";
import { drill } from "../support/ha/drill";
import { longPowerCut } from "../support/ha/long-power-cut";
import { noteOutage, nothingIsLost } from "../support/ha/outcome";

/* The way in fails: its pods, and the nodes that they are on. */

const kill = async (pods: any[]) => {
  const names = pods.map(({ metadata }) => `pod/${metadata.name}`);
  await kubectl("delete", ...names, "-n", "operators", "--grace-period=0", "--force");
};

test("A pod of the gateway is killed: all clients recover", async () => {
  const pods = await gatewayPods();
  assert.ok(pods.length > 1);
  const outcome = await drill({ title: "pod of the gateway killed", act: () => kill(pods.slice(0, 1)) });
  nothingIsLost(outcome);
  noteOutage(30, outcome);
});

test("Every pod of the gateway is killed: answered again", async () => {
  const outcome = await drill({
    title: "every pod of the gateway killed",
    act: async () => kill(await gatewayPods()),
  });
  nothingIsLost(outcome);
  noteOutage(60, outcome);
});

test("A node with a pod of the gateway loses its power: all clients recover", async () => {
  const [database, ...ways] = await Promise.all([
    primary().then((pod) => nodeOf(pod)),
    ...(await gatewayPods()).map(({ metadata }) => nodeOf(metadata.name, "operators")),
  ]);
  // The database's own node is another drill's.
  const at = ways.find((node) => node !== database) ?? ways[0]!;
  const outcome = await drill({ title: "node of the gateway stopped", ...longPowerCut(at) });
  nothingIsLost(outcome);
  noteOutage(30, outcome);
});
