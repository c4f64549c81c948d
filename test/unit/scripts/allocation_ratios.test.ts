import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

/*
 * Nova's side follows ResourceTracker._copy_resources and ComputeDriver._get_allocation_ratios: an option overwrites the node's
 * record and Placement, and without one both stay as they are.
 */
const nova = `
import contextlib, copy, pathlib, tempfile, types, allocation_ratios
from types import SimpleNamespace
nova = sys.modules["nova"]
folder = tempfile.TemporaryDirectory()
allocation_ratios.OVERRIDDEN = pathlib.Path(folder.name, "ratios.json")
options = allocation_ratios.OPTIONS
defaults = {"initial_cpu_allocation_ratio": 4, "initial_ram_allocation_ratio": 1, "initial_disk_allocation_ratio": 1}
nova.conf.compute.ALL_OPTS = [SimpleNamespace(name=name, default=value) for name, value in defaults.items()]
record, inventory = {}, {}
nova.objects.ComputeNode.get_by_uuid = lambda *_: SimpleNamespace(**record)

class Tree:
    def __init__(self): self.inventory = copy.deepcopy(inventory)
    def data(self, _): return copy.deepcopy(self)
    def update_inventory(self, _, new): self.inventory = new

def start(patched=True, saves=True, **given):
    conf = nova.conf.CONF = {**dict.fromkeys(options.values()), **defaults, **given}
    class Tracker:
        reportclient = SimpleNamespace(
            get_provider_tree_and_ensure_root=lambda *_, name: Tree(),
            update_from_provider_tree=lambda _, tree: inventory.update(tree.inventory),
        )
        def _update(self, context, node, startup=False):
            for kind, option in options.items():
                kept = inventory.get(kind, {"allocation_ratio": conf[f"initial_{option}"]})["allocation_ratio"]
                inventory[kind] = {"allocation_ratio": conf[option] or kept}
            if not saves:
                raise ConnectionError
            record.update({option: getattr(node, option) for option in options.values()})
    nova.compute.resource_tracker.ResourceTracker = Tracker
    if patched:
        allocation_ratios.patch_resource_tracker()
    for option in options.values():
        record.setdefault(option, conf[f"initial_{option}"])
    node = SimpleNamespace(uuid="u", hypervisor_hostname="n", **{one: conf[one] or record[one] for one in options.values()})
    with contextlib.suppress(ConnectionError):
        Tracker()._update(None, node, startup=True)

def set_through_api(ratio):
    inventory["VCPU"]["allocation_ratio"] = ratio
`;

/** The ratios of CPU, memory and disk after these steps. */
async function ratiosAfter(steps: string): Promise<{ placement: number[]; record: number[] }> {
  const result = `{"placement": [one["allocation_ratio"] for one in inventory.values()], "record": list(record.values())}`;
  const code = `${nova}\n${steps}\nprint(json.dumps(${result}))`;
  return (await withStubs(["nova.compute.resource_tracker"], code)) as never;
}

const all = "cpu_allocation_ratio=8, ram_allocation_ratio=1.5, disk_allocation_ratio=2";

test("Options override the ratios, and their removal restores them in both databases", { skip }, async () => {
  assert.deepEqual(await ratiosAfter(`start(); start(${all})`), {
    placement: [8, 1.5, 2],
    record: [8, 1.5, 2],
  });
  assert.deepEqual(await ratiosAfter(`start(); start(${all}); start()`), {
    placement: [4, 1, 1],
    record: [4, 1, 1],
  });
});

const eight = "cpu_allocation_ratio=8";

for (const [title, steps, placement, record] of [
  ["A ratio from the API survives restarts", "start(); set_through_api(6); start(); start()", 6, 4],
  [
    "A ratio from the API returns once the option is removed, whichever values that had",
    `start(); set_through_api(6); start(${eight}); start(cpu_allocation_ratio=16); start()`,
    6,
    4,
  ],
  [
    "A ratio from the API stays, even if a removed option had the same value",
    `start(); start(${eight}); start(); set_through_api(8); start()`,
    8,
    4,
  ],
  [
    "A ratio that was restored once does not come back later",
    `start(); set_through_api(6); start(${eight}); start(); set_through_api(4); start()`,
    4,
    4,
  ],
  [
    "An interrupted removal is finished by the next start",
    `start(); set_through_api(6); start(${eight}); start(saves=False); start()`,
    6,
    4,
  ],
  ["A node that was added while the option was set gets the initial ratio", `start(${eight}); start()`, 4, 4],
  ["An option that an earlier version applied is taken back", `start(False, ${eight}); start()`, 4, 4],
  [
    "That also holds if the option changed in between",
    `start(False, ${eight}); start(cpu_allocation_ratio=16); start()`,
    4,
    4,
  ],
  ["A removed initial ratio is taken back", `start(initial_${eight}); start()`, 4, 4],
  [
    "A removed initial ratio leaves one from the API",
    `start(initial_${eight}); set_through_api(6); start()`,
    6,
    4,
  ],
  ["A new initial ratio leaves existing nodes alone", `start(); start(initial_${eight})`, 4, 4],
] as const)
  test(title, { skip }, async () => {
    const found = await ratiosAfter(steps);
    assert.deepEqual([found.placement[0], found.record[0]], [placement, record]);
  });
