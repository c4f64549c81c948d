import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

test(
  "The maintenance worker refreshes each subnet once, and skips one that is deleted meanwhile",
  { skip },
  async () => {
    const code = `
import contextlib
sys.modules["wrapt"].when_imported = lambda _: lambda hook: hook
import ovn_maintenance
maintenance, worker = MagicMock(), MagicMock()
maintenance.has_lock_periodic = lambda **_: lambda task: task
maintenance.periodics.NeverAgain = StopIteration
ovn_maintenance.refresh_all_subnets(maintenance)
plugin = worker._ovn_client._plugin
plugin.get_subnets.return_value = [{"id": "a"}, {"id": "deleted"}, {"id": "b"}]
plugin.get_subnet = lambda _, name: {"id": name, "network_id": {"a": "one", "b": "two"}[name]}
plugin.get_network = lambda _, name: name
repeats = False
with contextlib.suppress(StopIteration):
    maintenance.DBInconsistenciesPeriodics.check_global_dhcp_opts(worker)
    repeats = True
refreshed = [[call.args[1]["id"], call.args[2]] for call in worker._ovn_client.update_subnet.call_args_list]
print(json.dumps({"refreshed": refreshed, "repeats": repeats}))`;
    assert.deepEqual(await withStubs(["wrapt"], code), {
      refreshed: [
        ["a", "one"],
        ["b", "two"],
      ],
      repeats: false,
    });
  },
);
