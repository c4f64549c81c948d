import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

const setsQuotas = (hasNetwork: boolean) =>
  withStubs(
    ["openstack.exceptions", "own_cloud"],
    `
import amphora_resources as program
program.json = program.pathlib = program.ensure_network = program.ensure_flavor = program.ensure_image = MagicMock()
cloud = program.connect()
cloud.network.find_network.return_value = ${hasNetwork ? "object()" : "None"}
program.main("octavia.conf", "RegionOne", "resources.json", "disk")
print(json.dumps([cloud.compute.put.called, cloud.network.update_quota.called]))`,
  );

test("The service project's quotas are lifted on the first run only", { skip }, async () => {
  assert.deepEqual(await setsQuotas(false), [true, true]);
  assert.deepEqual(await setsQuotas(true), [false, false]);
});
