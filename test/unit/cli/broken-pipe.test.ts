import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { project } from "../../../lib/paths";

const program = `require("./cli/main").main({
  async run() {
    for (let step = 0; step < 3; step++) {
      console.log(step);
      console.error(step);
      await new Promise(setImmediate);
    }
    return 3;
  },
});`;

test("A command finishes with its own exit code after the reader of its output has exited", async () => {
  const child = spawn("node", ["--require=tsx/cjs", "--eval", program], { cwd: project });
  child.stdout.destroy();
  child.stderr.destroy();
  assert.deepEqual(await once(child, "exit"), [3, null]);
});
