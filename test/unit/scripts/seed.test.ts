import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

/** The commands that run for a table with this AUTO_INCREMENT. */
const commandsRun = (nextId: number, { hasMarker = false } = {}) =>
  withStubs(
    ["sqlalchemy"],
    `
import os, seed
seed.subprocess = MagicMock()
os.environ["URL"] = "mysql://nova"
connection = seed.sqlalchemy.create_engine().connect().__enter__()
connection.execute().scalar_one.return_value = ${nextId}
seed.sqlalchemy.inspect().has_table.return_value = ${hasMarker ? "True" : "False"}
seed.main("URL", "flavors", "load", "defaults")
print(json.dumps([call.args[0] for call in seed.subprocess.run.call_args_list]))`,
  );

test("A table that never had a row gets its defaults", { skip }, async () => {
  assert.deepEqual(await commandsRun(1), [["load", "defaults"]]);
});

test("Defaults do not come back, even if all rows were deleted", { skip }, async () => {
  assert.deepEqual(await commandsRun(6), []);
});

test("An interrupted command runs again, although the table has rows", { skip }, async () => {
  assert.deepEqual(await commandsRun(3, { hasMarker: true }), [["load", "defaults"]]);
});
