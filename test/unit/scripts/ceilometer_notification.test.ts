import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

/** The metadata of the samples from these notifications, and the number of requests to Cinder. */
const convert = (notifications: object[], setUp: string) =>
  withStubs(
    ["ceilometer.cmd", "ceilometer.meter.notifications", "keystoneauth1.exceptions"],
    `
class Endpoint:
    conf = MagicMock()
    def build_sample(self, notification):
        yield MagicMock(resource_metadata=notification)
sys.modules["ceilometer.meter.notifications"].ProcessMeterNotifications = Endpoint
sys.modules["keystoneauth1.exceptions"].ClientException = OSError
import ceilometer_notification as program
get = program.keystone_client.get_session.return_value.get
${setUp}
program.name_volume_types()
endpoint = Endpoint()
found = [sample.resource_metadata for one in ${JSON.stringify(notifications)} for sample in endpoint.build_sample(one)]
print(json.dumps([found, get.call_count]))
`,
  );

const volume = { display_name: "data", volume_type: "1234" };

test("A volume type's ID becomes its name, with one request for many volumes", { skip }, async () => {
  const named = { ...volume, volume_type: "ssd" };
  const other = { flavor_name: "m1.tiny" };
  const answer = `get.return_value.json.return_value = {"volume_type": {"name": "ssd"}}`;
  assert.deepEqual(await convert([volume, volume, other], answer), [[named, named, other], 1]);
});

test("While Cinder is down, the sample is kept and the ID is not stored", { skip }, async () => {
  assert.deepEqual(await convert([volume], "get.side_effect = OSError()"), [
    [{ ...volume, volume_type: null }],
    1,
  ]);
});
