import assert from "node:assert/strict";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";

/** Declares a test for each of these files, such as `services/all`, which runs it on the current cloud or with other variables. */
export function testFiles(files, condition, env = {}) {
  for (const file of files)
    test(`${file} passes ${condition}`, async (context) => {
      // With that variable, the file would report in the runner's binary format.
      const node = ["-u", "NODE_TEST_CONTEXT", "node", "--import=tsx", "--test", "--test-reporter=spec"];
      const options = { cwd: project, env, timeout: 1800 };
      const { code, stdout, stderr } = await attempt("env", [...node, `test/${file}.test.ts`], options);
      assert.equal(code, 0, stdout + stderr);
      context.diagnostic(/pass [1-9]\d*/.exec(stdout)[0]);
    });
}
