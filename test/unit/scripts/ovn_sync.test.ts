import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

/** Runs the Job once for each restore and exit code of the sync; returns which runs synced, and OVN's external_ids. */
const runs = (...jobs: [restore: string, code: number][]) =>
  withStubs(
    [],
    `
import contextlib, ovn_sync
ids = {"neutron:other": "kept"}
def transact(identity, operation):
    assert operation["table"] == "NB_Global"
    for _, mutator, (_, values) in operation.get("mutations", []):
        for value in values:
            # As in RFC 7047, an insert does not replace the value of a key.
            ids.pop(value, None) if mutator == "delete" else ids.setdefault(*value)
    return {"rows": [{"external_ids": ["map", list(ids.items())]}]}
ovn_sync.northbound.transact = transact
synced = []
for restore, code in ${JSON.stringify(jobs)}:
    sync = ovn_sync.subprocess.run = MagicMock(side_effect=ChildProcessError if code else None)
    with contextlib.suppress(ChildProcessError):
        ovn_sync.main("identity.pem", restore, "sync")
    synced.append(sync.called)
print(json.dumps([synced, ids]))`,
  );

test("OVN is synchronized once for each restore", { skip }, async () => {
  assert.deepEqual(await runs(["a", 0], ["a", 0], ["b", 0], ["b", 0]), [
    [true, false, true, false],
    { "neutron:other": "kept", "genestack:restore": "b" },
  ]);
});

test("A failed sync is repeated", { skip }, async () => {
  const [synced] = (await runs(["a", 1], ["a", 0])) as [boolean[]];
  assert.deepEqual(synced, [true, true]);
});
