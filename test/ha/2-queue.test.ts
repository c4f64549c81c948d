// @needs small-base
import assert from "node:assert/strict";
import { test } from "node:test";
import { nodeOf, powerCut } from "../support/ha/cluster";
import { drill } from "../support/ha/drill";
import { noteOutage, nothingIsLost } from "../support/ha/outcome";
import { openFilesLimit, pidsOf } from "../support/processes";
import { queuesAt, unreplicated } from "../support/queues";

test("Every RabbitMQ node has raised its limit of open files, and has eight unbound schedulers", () => {
  assert.ok(openFilesLimit(/beam\.smp .* -s rabbit boot/) > openFilesLimit(/\/uwsgi .*application=keystone/));
  assert.equal(pidsOf(/beam\.smp .*-stbt u .*-S 8 /).length, 3);
});

test("Nodes of brokers lose their power, one after the other: publishes are confirmed again", async () => {
  for (const broker of ["queue-server-0", "queue-server-1"]) {
    const at = await nodeOf(broker);
    const outcome = await drill({
      title: `node of ${broker} stopped`,
      ...powerCut(at),
    });
    nothingIsLost(outcome);
    noteOutage(15, outcome, /publishes/);
    const queues = await queuesAt("queue-server-2");
    assert.deepEqual(unreplicated(queues), []);
    assert.deepEqual(
      queues.filter(({ leader }) => !leader),
      [],
    );
  }
});
