// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { JobFailed, runJob } from "../../cli/jobs";
import { kubectlJson, namespace, sql } from "../support/cloud";

/** Stands for the table of a new cloud, which has never had a row. */
const newTable = "seed_test";

/** Runs a copy of a Job on that table. With `fails`, the command that inserts the defaults fails. */
async function seed(component: string, { fails = false } = {}): Promise<string> {
  const selector = `--selector=app.kubernetes.io/component=${component}`;
  const { template } = (await kubectlJson("get", "jobs", "-n", namespace, selector)).items[0].spec;
  for (const label of Object.keys(template.metadata.labels))
    if (/controller-uid|job-name/.test(label)) delete template.metadata.labels[label];
  const [{ command }] = template.spec.containers;
  const table = command.indexOf("/programs/seed.py") + 2;
  command[table] = newTable;
  if (fails) command[table + 1] = "false";
  return runJob({ spec: { jobTemplate: { spec: { template } } } }, template.spec);
}

for (const { component, database, table, name } of [
  { component: "flavors", database: "nova_api", table: "flavors", name: "m1.xlarge" },
  { component: "metadefs", database: "glance", table: "metadef_properties", name: "hw_disk_bus" },
])
  test(`An interrupted Job adds the remaining ${component} on its next run, and never again`, async (t) => {
    const rows = `${database}.${table} WHERE name = '${name}'`;
    await sql(`CREATE TABLE ${database}.${newTable} (id INT AUTO_INCREMENT PRIMARY KEY)`);
    t.after(() => sql(`DROP TABLE ${database}.${newTable}`));

    await assert.rejects(seed(component, { fails: true }), JobFailed);
    await sql(`INSERT INTO ${database}.${newTable} VALUES (); DELETE FROM ${rows}`);

    await seed(component);
    assert.match(await sql(`SELECT name FROM ${rows}`), new RegExp(name));
    assert.match(await seed(component, { fails: true }), /Nothing to do/);
  });
