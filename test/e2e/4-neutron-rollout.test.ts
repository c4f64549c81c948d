// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as wait } from "node:timers/promises";
import { apiAs } from "../support/api";
import { eventually, kubectl, kubectlJson, namespace } from "../support/cloud";
import { vsctl } from "../support/ovn";

async function apiPods(): Promise<any[]> {
  const selector = "app.kubernetes.io/name=neutron,app.kubernetes.io/component=api";
  return (await kubectlJson("get", "pods", "-n", namespace, "-l", selector)).items;
}

test("Every port that is plugged during and after a rollout of Neutron's API becomes ACTIVE", async (context) => {
  const api = await apiAs();
  const old = await apiPods();
  const { network } = await api("network", "POST /v2.0/networks", { network: {} });
  const plugged = new Map<string, string>();
  context.after(async () => {
    for (const [device, id] of plugged) {
      await vsctl("--if-exists", "del-port", device);
      await api("network", `DELETE /v2.0/ports/${id}`);
    }
    await api("network", `DELETE /v2.0/networks/${network.id}`);
  });
  const plug = async () => {
    const fields = { network_id: network.id, device_owner: "test", "binding:host_id": old[0].spec.nodeName };
    const { port } = await api("network", "POST /v2.0/ports", { port: fields });
    const device = `rollout${plugged.size}`;
    plugged.set(device, port.id);
    const columns = ["type=internal", `external-ids:iface-id=${port.id}`];
    await vsctl("add-port", "br-int", device, "--", "set", "Interface", device, ...columns);
    await wait(500);
  };
  const isOld = (pod) => old.some(({ metadata }) => metadata.uid === pod.metadata.uid);

  await kubectl("rollout", "restart", "-n", namespace, "deployment/neutron-api");
  while ((await apiPods()).some(isOld)) {
    assert.ok(plugged.size < 300, "the rollout does not finish");
    await plug();
  }
  for (let count = 0; count < 10; count++) await plug();

  await eventually("all ports are ACTIVE", 30, async () => {
    const { ports } = await api("network", `GET /v2.0/ports?network_id=${network.id}&status=ACTIVE`);
    assert.equal(ports.length, plugged.size);
    return true;
  });
  context.diagnostic(`${plugged.size} ports`);
});
