import assert from "node:assert/strict";
import { test } from "node:test";
import { alerts } from "../../components/monitoring/alerts";

test("The alerts of 96358fd keep their indexes, by which JSON patches address them", () => {
  const released = [
    "ApiDown",
    "ApiErrors",
    "DatabaseServerDown",
    "DatabaseConnectionsHigh",
    "QueueBrokerDown",
    "QueueBlocksPublishers",
    "OvnDatabaseDown",
    "NodeDown",
    "WorkloadDown",
    "PodNotReady",
    "CronJobFailed",
    "RestorePointOverdue",
    "ExporterDown",
  ];
  assert.deepEqual(Object.keys(alerts(1)).slice(0, released.length), released);
});
