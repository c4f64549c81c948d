import assert from "node:assert/strict";
import { test } from "node:test";
import { loadOptions } from "../../../../local/load/options";

/** As the Makefile calls it, where a variable that is not set is empty. */
const asked = ({ clients = "", seconds = "", services = "", records = "" }) =>
  loadOptions([
    "--stack=aio",
    `--clients=${clients}`,
    `--seconds=${seconds}`,
    `--services=${services}`,
    `--records=${records}`,
  ]);

test("30 clients for 20 s on all services are the default", () => {
  assert.deepEqual(asked({}), { stack: "aio", clients: 30, seconds: 20, services: [], records: 0 });
});

test("Services are names with spaces or commas between them, each of them once", () => {
  const { services, records } = asked({ services: " neutron nova,neutron ", records: "2000" });
  assert.deepEqual(services, ["neutron", "nova"]);
  assert.equal(records, 2000);
});

test("All mistakes are one error that names what is allowed", () => {
  assert.throws(
    () => asked({ clients: "0", seconds: "1.5", services: "nutron" }),
    (error: Error) => {
      assert.equal(error.name, "UserError");
      for (const mistake of [
        "CLIENTS=0 is not a whole number from 1 to 500",
        "SECONDS=1.5 is not a whole number from 1 to 3600",
        'cannot generate load for "nutron", did you mean "neutron"?',
        "fix: make load CLIENTS=30",
      ])
        assert.ok(error.message.includes(mistake), error.message);
      return true;
    },
  );
});

test("Records that no chosen service has are a mistake", () => {
  assert.throws(
    () => asked({ services: "keystone", records: "10" }),
    /RECORDS are ports, images and volumes/,
  );
  assert.equal(asked({ services: "keystone glance", records: "10" }).records, 10);
});
