import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { project } from "../support/preview";

const genestack = (...args: string[]) => run("genestack", args, { cwd: project, timeout: 300 });

test("All databases are saved when one says so, and the list has what was saved", async () => {
  const said = await genestack("backup");
  const [, point] = /^(\S+): \d+ databases and 4 Secrets in .* complete$/m.exec(said) ?? [];
  assert.ok(point, said);
  const points = JSON.parse(await genestack("backup", "list", "--json"));
  assert.deepEqual([points[0].name, points[0].why], [point, "by hand"]);
  for (const database of ["keystone", "nova_api", "neutron"]) assert.ok(points[0].databases[database] > 0);
});
