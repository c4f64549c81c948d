import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

const idOf = (digit: number) => `0000000${digit}-0000-4000-8000-000000000000`;

test(
  "A price for a volume type's ID also applies to its name, unless that has its own",
  { skip },
  async () => {
    const costs = { [idOf(1)]: 1, [idOf(2)]: 2, [idOf(3)]: 3, hdd: 4 };
    const found = await withStubs(
      ["own_user", "keystoneauth1.adapter", "keystoneauth1.exceptions"],
      `
errors = sys.modules["keystoneauth1.exceptions"]
errors.NotFound = errors.EndpointNotFound = KeyError
import rating_prices
names = {"/types/${idOf(1)}": "ssd", "/types/${idOf(2)}": "hdd"}
def get(path):
    answer = {"volume_type": {"name": names[path]}}
    return MagicMock(json=lambda: answer)
print(json.dumps(rating_prices.with_type_names(${JSON.stringify(costs)}, MagicMock(get=get))))
`,
    );
    assert.deepEqual(found, { ...costs, ssd: 1 });
  },
);
