import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { run } from "../../../lib/run";
import { programs } from "./python";

test("The command may open as many files as a low hard limit allows", async () => {
  const script = `ulimit -Sn 100 && ulimit -Hn 2000 && exec sh "$0" sh -c 'ulimit -Sn'`;
  assert.equal(await run("sh", ["-c", script, join(programs, "open-files.sh")]), "2000\n");
});
