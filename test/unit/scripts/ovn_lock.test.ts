import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

/** Runs Python against external IDs that mutate as in RFC 7047, with a clock that only sleeping advances. */
const resultOf = (code: string) =>
  withStubs(
    [],
    `
import subprocess, ovn_lock
from ovn_lock import KEY
ids, now, meanwhile = {}, 0, lambda: None
def transact(identity, operation):
    for _, mutator, (_, pairs) in operation.get("mutations", []):
        for key, value in pairs:
            if mutator == "insert":
                ids.setdefault(key, value)
            elif ids.get(key) == value:
                del ids[key]
    return {"rows": [{"external_ids": ["map", list(ids.items())]}]}
def sleep(seconds):
    global now
    now += seconds
    meanwhile()
ovn_lock.northbound.transact = transact
ovn_lock.time = MagicMock(sleep=sleep, monotonic=lambda: now)
${code}
print(json.dumps(result))`,
  );

test("A sync waits for as long as another one renews its lease", { skip }, async () => {
  const result = await resultOf(`
ids[KEY] = "other"
meanwhile = lambda: ids.update({KEY: f"other {now // 20}"}) if now < 1000 else ids.clear()
result = [ovn_lock.main("", "true"), now, ids]`);
  assert.deepEqual(result, [0, 1000, {}]);
});

test(
  "A sync that loses the race for the lease waits until the killed winner's has expired",
  { skip },
  async () => {
    const result = await resultOf(`
def lose_race(identity, operation):
    if now == 0 and "mutations" in operation:
        ids[KEY] = "killed"
    return transact(identity, operation)
ovn_lock.northbound.transact = lose_race
result = [ovn_lock.main("", "true"), now // 60, ids]`);
    assert.deepEqual(result, [0, 2, {}]);
  },
);

test("A long sync renews its lease, and releases it after a failure", { skip }, async () => {
  const result = await resultOf(`
leases = []
def wait(seconds):
    leases.append(ids[KEY])
    if len(leases) < 3:
        raise subprocess.TimeoutExpired("sync", seconds)
    return 7
subprocess.Popen = lambda _: MagicMock(wait=wait)
result = [ovn_lock.main("", "sync"), len(set(leases)), ids]`);
  assert.deepEqual(result, [7, 3, {}]);
});
