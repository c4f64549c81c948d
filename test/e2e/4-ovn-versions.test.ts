// @needs cloud
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { agentPods, waitUntilReady } from "../../cli/nodes/kubernetes";
import { eventually, kubectl, kubectlJson, namespace } from "../support/cloud";
import { sbctl } from "../support/ovn";

/* northd is paused, so that the test can publish another version in its place. */

/** A harmless option that a working controller copies to its Chassis row. */
const option = "ovn-trim-timeout-ms";
const versionKey = "options:northd_internal_version";

let node: string;

async function podsOf(component: string): Promise<any[]> {
  const labels = `app.kubernetes.io/name=ovn,app.kubernetes.io/component=${component}`;
  return (await kubectlJson("get", "pods", "-n", namespace, "-l", labels)).items;
}

const exec = (pod: string, ...command: string[]) => kubectl("exec", "-n", namespace, pod, "--", ...command);
const controller = async () => (await agentPods(node))["ovn-controller"]!.metadata.name;
const vsctl = async (...args: string[]) =>
  exec(await controller(), "ovs-vsctl", "--db=unix:/run/openvswitch/db.sock", ...args);
const copied = async () => (await sbctl("get", "Chassis", node, `other_config:${option}`)).trim();

async function flowCount(): Promise<number> {
  const reply = await exec(
    await controller(),
    "ovs-ofctl",
    "dump-aggregate",
    "unix:/run/openvswitch/br-int.mgmt",
  );
  return Number(reply.split("flow_count=")[1]);
}

async function northd(command: "pause" | "resume"): Promise<void> {
  for (const { metadata } of await podsOf("northd"))
    await exec(metadata.name, "ovs-appctl", "--target=/run/ovn/northd.ctl", command);
}

async function restartController(): Promise<void> {
  await kubectl("delete", "pod", "-n", namespace, await controller());
  await waitUntilReady(node, ["ovn-controller"]);
}

before(async () => {
  node = (await podsOf("controller"))[0].spec.nodeName;
  await northd("pause");
});

after(async () => {
  await northd("resume");
  await vsctl("remove", "Open_vSwitch", ".", "external-ids", option);
  await restartController();
});

test("A restarted controller works with another build of northd", async () => {
  const version = JSON.parse(await sbctl("get", "SB_Global", ".", versionKey));
  await sbctl("set", "SB_Global", ".", `${versionKey}=${version}.1`);
  await restartController();
  await vsctl("set", "Open_vSwitch", ".", `external-ids:${option}=30001`);

  await eventually("the controller updates its chassis", 60, async () => (await copied()) === '"30001"');
});

test("A downgraded controller keeps the node's flows across restarts, until northd has its version", async () => {
  const flows = await flowCount();
  await sbctl("set", "SB_Global", ".", `${versionKey}=98.03.0`);
  await restartController();
  await restartController();
  await vsctl("set", "Open_vSwitch", ".", `external-ids:${option}=30002`);

  await eventually("the controller logs the mismatch", 60, async () =>
    (await kubectl("logs", "-n", namespace, await controller())).includes("mismatch with northd"),
  );
  assert.equal(await flowCount(), flows);
  assert.notEqual(await copied(), '"30002"');

  await northd("resume");
  await eventually("the controller updates its chassis", 60, async () => (await copied()) === '"30002"');
});
