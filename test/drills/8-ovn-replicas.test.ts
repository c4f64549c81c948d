import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { apiAs } from "../support/api";
import { eventually, kubectl, kubectlJson, namespace, pulumi, up } from "../support/cloud";
import { skipCheckpoints } from "../support/operator";
import { assertOvnMembers, nbctl } from "../support/ovn";

/** A switch that Neutron does not know, so that no repair can hide its loss. */
const canary = "canary";

const replicas = (servers: number) => ({ "genestack:neutron": { ovn: { servers } } });

/** Checks that the data is still there, and that a change gets from Neutron to the node. */
async function assertWorking(): Promise<void> {
  assert.ok((await nbctl("ls-list")).includes(canary));
  const api = await apiAs();
  const { network } = await api("network", "POST /v2.0/networks", { network: {} });
  await nbctl("--timeout=50", "--wait=hv", "sync");
  const switches = await nbctl("ls-list");
  await api("network", `DELETE /v2.0/networks/${network.id}`);
  assert.ok(switches.includes(network.id));
}

const untilMembers = (count: number) =>
  eventually(`OVN's databases have ${count} members`, 120, () => assertOvnMembers(count));

before(async () => {
  skipCheckpoints();
  await nbctl("ls-add", canary);
});

after(async () => {
  await up();
  await nbctl("ls-del", canary);
});

test("One replica becomes five", async () => {
  await up(replicas(5));
  await untilMembers(5);
  await assertWorking();
});

test("The preview refuses three", async () => {
  const { code, stdout, stderr } = await pulumi(["preview"], replicas(3));
  assert.notEqual(code, 0);
  assert.match(stdout + stderr, /cannot scale down from 5 to 3 OVN database replicas/);
});

test("Five become one, and then three, as the error advises", async () => {
  await up(replicas(1));
  await assertWorking();
  await up(replicas(3));
  await untilMembers(3);
  await assertWorking();
});

test("The first replicas rejoin their clusters after the loss of their volumes", async () => {
  const lost = ["ovn-nb-0", "ovn-sb-0"].flatMap((pod) => [`pvc/data-${pod}`, `pod/${pod}`]);
  await kubectl("delete", "-n", namespace, ...lost);
  await untilMembers(3);
  await assertWorking();
});

test("The preview refuses one replica while the first one is down", async (context) => {
  const [{ metadata }] = (await kubectlJson("get", "nodes")).items;
  await kubectl("cordon", metadata.name);
  context.after(async () => {
    await kubectl("uncordon", metadata.name);
    await untilMembers(3);
    await kubectl("wait", "-n", namespace, "--for=condition=Ready", "--timeout=100s", "pod/ovn-nb-0");
  });
  await kubectl("delete", "-n", namespace, "pod/ovn-nb-0");
  const { code, stdout, stderr } = await pulumi(["preview"], replicas(1));
  assert.notEqual(code, 0);
  assert.match(stdout + stderr, /only the data of ovn-nb-0, which is not ready/);
});
