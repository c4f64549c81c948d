import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { apiAs } from "../support/api";
import { kubectl, namespace, sql, startJob } from "../support/cloud";
import { createVolume } from "../support/instances";

test("Cinder purges a retired backend's service, to which a migrated volume still refers", async (context) => {
  const api = await apiAs();
  const [volume, retired] = [await createVolume(api), randomUUID()];
  context.after(() => api("block-storage", `DELETE /volumes/${volume}`));
  const serviceOfVolume = () => sql(`SELECT service_uuid FROM cinder.volumes WHERE id = '${volume}'`);
  const current = await serviceOfVolume();
  await sql(`INSERT cinder.services (uuid, host, \`binary\`, report_count, deleted, deleted_at)
    VALUES ('${retired}', 'cinder-volume-old@old', 'cinder-volume', 0, 1, UTC_TIMESTAMP() - INTERVAL 1 YEAR);
    UPDATE cinder.volumes SET service_uuid = '${retired}' WHERE id = '${volume}'`);

  await startJob("cinder-db-purge", retired);
  context.after(() => kubectl("delete", "job", "-n", namespace, retired));
  await kubectl("wait", "-n", namespace, "--for=condition=Complete", "--timeout=110s", `job/${retired}`);

  assert.equal(await sql(`SELECT COUNT(*) FROM cinder.services WHERE uuid = '${retired}'`), "0\n");
  assert.equal(await serviceOfVolume(), current);
});
