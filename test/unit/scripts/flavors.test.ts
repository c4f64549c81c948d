import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

test("The default flavors are created", { skip }, async () => {
  const flavors = (await withStubs(
    ["keystoneauth1.exceptions", "own_user"],
    `
import flavors
flavors.main("nova.conf", "RegionOne")
print(json.dumps([call.kwargs["json"]["flavor"] for call in flavors.own_user.api().post.call_args_list]))`,
  )) as object[];
  assert.deepEqual(flavors[0], { name: "m1.tiny", ram: 512, disk: 1, vcpus: 1 });
  assert.equal(flavors.length, 5);
});
