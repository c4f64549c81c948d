import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { schedule } from "../../components/backup/schedule";
import { annotations, labels, objectName } from "../../components/chart/name-settings";
import { attempt } from "../../lib/run";
import { useApiServer } from "../support/api-server";

/* The settings must refuse what the API server refuses, and nothing else. */

useApiServer();

const samples = (text: fc.Arbitrary<string>) => [...new Set(fc.sample(text, { seed: 1, numRuns: 150 }))];

const words = samples(
  fc
    .array(fc.constantFrom("a", "b", "7", "a", "b", "7", "A", "-", ".", "_", "/", "x".repeat(62)), {
      minLength: 1,
      maxLength: 6,
    })
    .map((parts) => parts.join("")),
);

const ranges =
  "* ? */2 */0 0 1 6 7 12 13 23 24 31 32 59 60 1-5 5-1 1-5/2 3/2 1,2 1, 01 sun MON-fri Dec L 1#2 1-".split(
    " ",
  );
const schedules = ranges.flatMap((range) =>
  [0, 1, 2, 3, 4].map((field) => ["*", "*", "*", "*", "*"].with(field, range).join(" ")),
);

const configMap = (metadata: object) => ({ apiVersion: "v1", kind: "ConfigMap", metadata });

const cronJob = (name: string, schedule: string) => ({
  apiVersion: "batch/v1",
  kind: "CronJob",
  metadata: { name },
  spec: {
    schedule,
    jobTemplate: {
      spec: { template: { spec: { restartPolicy: "Never", containers: [{ name: "a", image: "a" }] } } },
    },
  },
});

const labelMaps = words.flatMap((word) => [{ [word]: "" }, { key: word }]);

for (const [what, type, values, objectWith] of [
  ["schedules", schedule, schedules, cronJob],
  ["names", objectName, words, (_, name) => configMap({ name })],
  ["labels", labels, labelMaps, (name, labels) => configMap({ name, labels })],
  ["annotations", annotations, labelMaps, (name, annotations) => configMap({ name, annotations })],
] as const)
  test(`The settings and the API server accept the same ${what}`, async () => {
    const items = values.map((value, index) => objectWith(`sample-${index}`, value));
    const { stdout } = await attempt(
      "kubectl",
      ["create", "--dry-run=server", "--namespace=default", "--output=name", "--filename=-"],
      { input: JSON.stringify({ apiVersion: "v1", kind: "List", items }), timeout: 240 },
    );
    const created = new Set(stdout.split("\n").map((line) => line.split("/")[1]));
    const accepted = values.filter((_, index) => created.has(items[index].metadata.name));
    assert.ok(accepted.length > 10 && accepted.length < values.length - 10, `${accepted.length} accepted`);
    assert.deepEqual(
      values.filter((value) => type.safeParse(value).success),
      accepted,
    );
  });
