import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseServices, localCloud } from "../../../../local/load/cloud";

const outputs = (domain: string) => ({
  endpoints: { keystone: `http://${domain}:30500/v3`, glance: `http://${domain}:30292` },
  region: "RegionOne",
  adminPassword: "secret",
});

test("Load is for the address of the local cluster alone", () => {
  assert.equal(localCloud("aio", outputs("172.30.0.1"), []).address, "172.30.0.1");
  assert.equal(localCloud("aio", outputs("cloud.test"), ["cloud.test"]).address, "172.30.0.1");
  for (const domain of ["cloud.invalid", "172.30.0.1.cloud.invalid", "172.30.0.1@cloud.invalid"])
    assert.throws(
      () => localCloud("aio", outputs(domain), ["cloud.test"]),
      /keystone is at .*, and not at 172\.30\.0\.1/,
    );
});

test("A stack that is not deployed has no cloud", () => {
  assert.throws(() => localCloud("base", {}, []), /the stack base has no cloud[^]*fix: make up STACK=base/);
});

test("Load is put on the services that were asked for, or on all that the cloud has", () => {
  const cloud = localCloud("aio", outputs("172.30.0.1"), []);
  assert.deepEqual(chooseServices([], cloud), ["keystone", "glance"]);
  assert.deepEqual(chooseServices(["glance"], cloud), ["glance"]);
  assert.throws(
    () => chooseServices(["glance", "nova"], cloud),
    /the cloud has no nova\n {2}fix: SERVICES="keystone glance"/,
  );
});
