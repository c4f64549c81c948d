import assert from "node:assert/strict";
import { test } from "node:test";
import { capacityMetrics } from "../../components/openstack/nova/capacity-metrics";
import { sql } from "../support/cloud";

/** The metric's VCPUs after a statement, which is rolled back. */
async function vcpusAfter(statement) {
  const rows = await sql(`BEGIN; ${statement}; ${capacityMetrics.queries.capacity}; ROLLBACK`);
  return Number(/^VCPU\t(.*)$/m.exec(rows)[1]);
}

test("A node that was disabled without its nova-compute taking part adds no capacity", async () => {
  assert.ok((await vcpusAfter("DO 0")) > 0);
  assert.equal(await vcpusAfter("UPDATE nova.services SET disabled = 1 WHERE `binary` = 'nova-compute'"), 0);
});
