import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

const mark = "genestack:managed";

/** A project with the default of 10 floating IPs. `declare` runs the Job with these network quotas. */
const cloud = `
import contextlib, copy, declared_kind, declared_projects
project = {"id": "p", "name": "lab", "description": "", "tags": ["${mark}", "own"]}
defaults = {"floatingip": 10}
limits = dict(defaults)
cloud = MagicMock()
cloud.identity.get = lambda *_, **__: {"projects": [copy.deepcopy(project)]}
cloud.identity.put = lambda _, body: project.update(body)
cloud.network.get = {"/quotas/p": {"quota": limits}, "/quotas/p/default": {"quota": defaults}}.get
def put(_, body):
    limits["floatingip"] = body["quota"]["floatingip"]

def declare(fails=False, **network):
    cloud.network.put = MagicMock(side_effect=ConnectionError if fails else put)
    plan = declared_kind.Plan()
    declared_projects.Projects(cloud, plan).compare({"lab": {"description": "", "quotas": {"network": network}}})
    with contextlib.suppress(ConnectionError):
        for _, step in plan.steps:
            step()
    return len(plan.steps)
`;

const after = (steps: string, result: string) =>
  withStubs(["keystoneauth1.session"], `${cloud}\n${steps}\nprint(json.dumps(${result}))`);

for (const [title, steps, limit] of [
  ["returns to the default", "declare(floatingip=3); declare(floatingip=-1); declare()", 10],
  [
    "returns to a default that has changed",
    "declare(floatingip=3); defaults['floatingip'] = 20; declare()",
    20,
  ],
  [
    "returns to an earlier value from the API",
    "limits['floatingip'] = 5; declare(floatingip=3); declare()",
    5,
  ],
  ["keeps a later value from the API", "declare(floatingip=3); limits['floatingip'] = 5; declare()", 5],
  ["is restored after an interrupted run", "declare(floatingip=3); declare(fails=True); declare()", 10],
  [
    "returns to the default if an earlier version applied it",
    "limits['floatingip'] = 3; declare(floatingip=3); declare()",
    10,
  ],
] as const)
  test(`A quota that is no longer declared ${title}`, { skip }, async () => {
    assert.deepEqual(await after(steps, "[limits['floatingip'], project['tags']]"), [limit, [mark, "own"]]);
  });

test("A second run with the same quotas has nothing to do", { skip }, async () => {
  assert.deepEqual(await after("", "[declare(floatingip=3), declare(floatingip=3), limits]"), [
    1,
    0,
    { floatingip: 3 },
  ]);
});

test("An immutable project gets its quotas, but no tags", { skip }, async () => {
  const steps = "project['options'] = {'immutable': True}; declare(floatingip=3)";
  assert.deepEqual(await after(steps, "[limits['floatingip'], project['tags']]"), [3, [mark, "own"]]);
});
