import assert from "node:assert/strict";
import { test } from "node:test";
import { isReady } from "../../local/node/pods";
import { brokenDatabase } from "../support/broken-servers";
import { endpoints, eventually, kubectl, kubectlJson, namespace, pulumi, up } from "../support/cloud";
import { startApiClients } from "../support/ha/api-clients";
import { databasePods } from "../support/ha/cluster";
import { failures } from "../support/ha/loop";
import { skipCheckpoints } from "../support/operator";

/* What docs/operate/updates.md#follow-an-update says about the rollouts of a Galera cluster. */

skipCheckpoints();

const hasBadOption = ({ spec }) => JSON.stringify(spec).includes("--no-such-option");

test("A change that breaks a node fails without an outage, and is reverted once its pod is deleted", async (context) => {
  const clients = await startApiClients(await endpoints("base"));
  context.after(() => Promise.all(clients.map(({ stop }) => stop())));

  for (const attempt of ["first", "repeated"]) {
    const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"], brokenDatabase, "base");
    assert.notEqual(code, 0, attempt);
    assert.match(stdout, /the rollout of mariadb\/database did not finish/, attempt);
  }
  const broken = (await databasePods()).filter(hasBadOption);
  assert.equal(broken.length, 1);

  const reverted = up({}, "base");
  await eventually("the reverted StatefulSet", 300, async () => {
    return !hasBadOption(await kubectlJson("get", "statefulset/database", "-n", namespace));
  });
  await kubectl("delete", "pod", "-n", namespace, broken[0].metadata.name);
  await reverted;

  assert.deepEqual((await databasePods()).map(isReady), [true, true, true]);
  assert.deepEqual(
    clients.flatMap((client) => failures(client)),
    [],
  );
});

test("An update ends only when all three nodes have its change and are ready", async () => {
  const env = [{ name: "TZ", value: "UTC" }];
  const patches = [{ target: { kind: "MariaDB" }, patch: { spec: { env } } }];
  const states = async () =>
    (await databasePods()).map((pod) => [JSON.stringify(pod.spec).includes('"TZ"'), isReady(pod)]);

  await up({ "genestack:database": { patches } }, "base");
  assert.deepEqual(await states(), Array(3).fill([true, true]));

  await up({}, "base");
  assert.deepEqual(await states(), Array(3).fill([false, true]));
});
