// @spoils
import assert from "node:assert/strict";
import { test } from "node:test";
import { apiAs } from "../support/api";
import { eventually, kubectl, namespace, pulumi, secret, up } from "../support/cloud";
import { blockWith, follow } from "../support/manual";
import { skipCheckpoints, takeBackup } from "../support/operator";
import { nbctl, sbctl } from "../support/ovn";

/* The deletion of Secrets that no backup has, and the commands of docs/operate/credentials.md for it. */

skipCheckpoints();

const filled = ["backup-key", "nova-node-certificates", "ovn-tls"];
const step = (text: string) =>
  blockWith("docs/operate/credentials.md", text).replace("--stack base", "--stack aio");

test("Updates stop without the Secrets that Jobs fill, until these Jobs are deleted", async () => {
  const password = await secret("glance-database");
  const old = await Promise.all(filled.map(secret));
  await kubectl("delete", "secrets", "-n", namespace, ...filled, "glance-database");

  const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview", "--refresh"]);

  assert.notEqual(code, 0);
  for (const name of filled) {
    assert.ok(stdout.includes(`the Secret openstack/${name} is missing`), stdout);
    await assert.rejects(secret(name), /NotFound/);
  }
  const jobs = [...stdout.matchAll(/kubectl delete jobs -n openstack ([\w-]+)/g)].map(([, name]) => name);

  await follow(step("JOB").replace("JOB", [...new Set(jobs)].join(" ")));

  assert.deepEqual(await secret("glance-database"), password);
  for (const [index, name] of filled.entries()) {
    const current = await secret(name);
    assert.deepEqual(Object.keys(current), Object.keys(old[index]));
    assert.notDeepEqual(current, old[index]);
  }
});

test("The cloud works with the new keys", async () => {
  await takeBackup();
  await follow(step("ovn-tls"));
  await kubectl("delete", "pods", "-n", namespace, "--selector=app.kubernetes.io/name=nova");

  const api = await apiAs();
  const { network } = await eventually("a new network", 180, () =>
    api("network", "POST /v2.0/networks", { network: {} }),
  );
  await nbctl("--timeout=100", "--wait=hv", "sync");
  assert.ok((await sbctl("list", "Datapath_Binding")).includes(network.id));
  for (const name of ["nova-libvirt", "nova-compute"])
    await eventually(`${name} is ready`, 300, () =>
      kubectl("wait", "-n", namespace, "--for=jsonpath={.status.numberReady}=1", `daemonset/${name}`),
    );
  assert.deepEqual(Object.keys(await up()), ["unchanged"]);
});

test("RabbitMQ gets its cookie back, and accepts the operator's new administrator", async () => {
  const names = ["queue-erlang-cookie", "queue-default-user"];
  const [cookie, administrator] = await Promise.all(names.map(secret));
  await kubectl("delete", "secrets", "-n", namespace, ...names);
  const [other] = await eventually("new Secrets", 60, () => Promise.all(names.map(secret)));
  assert.notDeepEqual(other, cookie);

  await follow(step("add_user"), step(".erlang.cookie"));

  assert.deepEqual(await secret("queue-erlang-cookie"), cookie);
  assert.notEqual((await secret("queue-default-user")).username, administrator.username);
  const policy = ["-n", namespace, "policies.rabbitmq.com/nova-quorum"];
  await kubectl(
    "patch",
    ...policy,
    "--type=merge",
    '--patch={"spec": {"definition": {"delivery-limit": 21}}}',
  );
  const list = ["queue-server-0", "-c", "rabbitmq", "--", "rabbitmqctl", "list_policies", "--vhost=nova"];
  await eventually("the operator applies a change", 90, async () =>
    (await kubectl("exec", "-n", namespace, ...list)).includes('"delivery-limit":21'),
  );
});
