import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { footprints } from "../../settings/footprints";
import { type Api, apiAs } from "../support/api";
import { eventually, pulumi, up } from "../support/cloud";
import { skipCheckpoints } from "../support/operator";
import { nbctl } from "../support/ovn";

skipCheckpoints();

const physnet1 = { ...footprints.aio.network.providerNetworks.physnet1, vlans: "100:101" };
const settings = { "genestack:neutron": { tunnel: "vxlan", providerNetworks: { physnet1 } } };

let api: Api;
before(async () => void (api = await apiAs()));
after(() => up());

async function createNetwork(context, fields = {}) {
  const { network } = await api("network", "POST /v2.0/networks", { network: fields });
  context.after(() => api("network", `DELETE /v2.0/networks/${network.id}`));
  return network;
}

test("The tunnel type stays while a network has it", async (context) => {
  await createNetwork(context);
  const { code, stdout } = await pulumi(["preview"], settings);
  assert.notEqual(code, 0);
  assert.match(stdout, /neutron's network type geneve, which still has networks \(1\)/);
});

test("With VXLAN, every new network gets a VNI that OVN accepts", async (context) => {
  await up(settings);
  await eventually("OVN's VXLAN mode", 60, async () =>
    (await nbctl("get", "NB_Global", ".", "options:max_tunid")).includes('"4095"'),
  );
  for (let count = 0; count < 10; count++)
    assert.equal((await createNetwork(context))["provider:network_type"], "vxlan");
  const tooHigh = { "provider:network_type": "vxlan", "provider:segmentation_id": 4096 };
  await assert.rejects(createNetwork(context, tooHigh), /lower or equal to 4095/);
});

test("A provider network assigns the VLANs of its range", async (context) => {
  const create = () =>
    createNetwork(context, { "provider:network_type": "vlan", "provider:physical_network": "physnet1" });
  const networks = [await create(), await create()];
  assert.deepEqual(networks.map((network) => network["provider:segmentation_id"]).sort(), [100, 101]);
});
