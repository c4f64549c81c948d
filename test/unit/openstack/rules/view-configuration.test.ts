import assert from "node:assert/strict";
import { test } from "node:test";
import { internalEndpoints } from "../../../../components/service/rules/identity";
import { readings } from "../../../../components/service/rules/reading";
import { viewConfiguration } from "../../../../components/service/rules/view-configuration";
import { cloud } from "./good-cloud";

const service = viewConfiguration(
  { name: "neutron", release: "2024.1" },
  {
    "neutron.conf": {
      nova: { endpoint_type: "public" },
      oslo_messaging_notifications: { driver: ["log", "test"] },
    },
    "ml2_conf.ini": { ml2: { type_drivers: ["geneve", "vlan"] } },
    "policy.yaml": {},
  },
  [
    { name: "OS_DEFAULT__HOST", value: "here" },
    { name: "OS_DATABASE__CONNECTION", secret: "neutron", key: "url" },
  ],
);

test("each file is read by itself, with the variables over it", () => {
  const read = (group: string, option: string) =>
    readings(service, group, option).map(({ texts, secret, place }) => ({ texts, secret, place }));
  assert.deepEqual(read("oslo_messaging_notifications", "driver")[0], {
    texts: ["log", "test"],
    secret: undefined,
    place: { file: "neutron.conf" },
  });
  assert.deepEqual(read("DEFAULT", "host"), [
    { texts: ["here"], secret: undefined, place: { variable: "OS_DEFAULT__HOST" } },
  ]);
  assert.equal(read("database", "connection")[0]!.secret, "neutron/url");
  assert.deepEqual(Object.keys(service.files), ["neutron.conf", "ml2_conf.ini"]);
});

test("the rules say of it what they say of a service that is rendered", () => {
  const broken = internalEndpoints.broken({ ...cloud(), services: [service] });
  assert.deepEqual(
    broken.map(({ file, group, option, value }) => [file, group, option, value]),
    [["neutron.conf", "nova", "endpoint_type", '"public"']],
  );
});
