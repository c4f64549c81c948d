import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { poll } from "../../lib/wait";

const outage = new Error("connection refused");

function answering(...answers) {
  return async () => {
    const answer = answers.shift();
    if (answer === outage) throw outage;
    return answer;
  };
}

describe("poll", { concurrency: true }, () => {
  test("continues after an outage", async () => {
    assert.deepEqual(await poll(answering(["pod"], outage, []), 60), []);
  });

  test("does not take an outage for success", async () => {
    assert.deepEqual(await poll(answering(["pod"], outage), 2), [outage.message]);
  });

  test("fails at once if the first poll fails", async () => {
    await assert.rejects(poll(answering(outage, []), 60), outage);
  });
});
