// @spoils
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually, kubectl, namespace, pulumi, secret, up } from "../support/cloud";
import { blockWith, follow } from "../support/manual";
import { genestack, skipCheckpoints, storeSecret, takeBackup } from "../support/operator";

/* The deletion of a Secret that the state cannot recreate, and the manual's commands for it. */

skipCheckpoints();

const step = (text: string) =>
  blockWith("docs/operate/backups.md", text).replaceAll("--stack base", "--stack aio");

test("Updates stop without Barbican's KEK, and it is recovered with the secrets stored meanwhile", async () => {
  const keys = await secret("barbican-kek");
  const readEarlier = await storeSecret("earlier");
  await takeBackup();

  await kubectl("delete", "secret", "-n", namespace, "barbican-kek");

  const readLater = await storeSecret("later");
  assert.match(await genestack("backup"), /barbican-kek is missing or empty/);
  const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview", "--refresh"]);
  assert.notEqual(code, 0);
  assert.match(stdout, /openstack\/barbican-kek, which has the keys of deployment\/barbican-api, is missing/);
  await assert.rejects(secret("barbican-kek"), /NotFound/);

  const recover = step("--services").replace("SECRET", "barbican-kek").replace("SERVICE", "barbican --yes");
  await follow(recover);

  assert.deepEqual(await secret("barbican-kek"), keys);
  assert.deepEqual([await readEarlier(), await readLater()], ["earlier", "later"]);
  await up();
  assert.deepEqual(await secret("barbican-kek"), keys);
});

test("Heat gets a new key once its engine and Jobs are deleted", async () => {
  const old = await secret("heat-encryption");
  await kubectl("delete", "secret", "-n", namespace, "heat-encryption");

  await follow(step("WORKLOADS").replace("WORKLOADS", "statefulset/heat-engine").replace("SERVICE", "heat"));

  const current = await secret("heat-encryption");
  assert.deepEqual(Object.keys(current), Object.keys(old));
  assert.notDeepEqual(current, old);
  await kubectl("wait", "-n", namespace, "--for=condition=Ready", "pod/heat-engine-0");
});

test("MariaDB's root password is recovered from its pod, which can then restart", async () => {
  const old = await secret("database-root");
  await kubectl("delete", "secret", "-n", namespace, "database-root");
  await kubectl("annotate", "-n", namespace, "mariadb/database", `reconcile=${Date.now()}`);
  assert.notDeepEqual(await eventually("a generated password", 60, () => secret("database-root")), old);

  await follow(blockWith("docs/operate/database.md", "--from-file=password"));

  assert.deepEqual(await secret("database-root"), old);
  await kubectl("delete", "pod", "-n", namespace, "database-0");
  await eventually("a ready pod", 180, () =>
    kubectl("wait", "-n", namespace, "--for=condition=Ready", "pod/database-0"),
  );
});
