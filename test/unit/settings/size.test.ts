import assert from "node:assert/strict";
import { test } from "node:test";
import { readConfig } from "../../../cli/update/stack-file";
import { refuseOversized } from "../../../components/chart/size";
import { overlaid } from "../../../settings/overlay";
import { file, run } from "../cli/run";

const stackFile = (...lines: string[]) =>
  file("Pulumi.large.yaml", "config:", ...lines.map((line) => `  ${line}`));
const readers = [(path) => overlaid({}, path), (path) => run("config", "check", path)];

async function assertRefused(path: string, reason: RegExp) {
  for (const read of readers)
    await assert.rejects(
      async () => read(path),
      ({ message }) => reason.test(message) && message.length < 500,
    );
}

const repeated = (count: number, make: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => make(index));

test("Hundreds of entries may share an anchor", async () => {
  const projects = repeated(500, (index) => `    p${index}: *shared`);
  const path = stackFile(
    "genestack:resources:",
    "  projects:",
    "    first: &shared { quotas: {} }",
    ...projects,
  );
  assert.equal(Object.keys(JSON.parse(overlaid({}, path)["genestack:resources"]).projects).length, 501);
  assert.ok(readConfig(path)["genestack:resources"]);
  assert.equal((await run("config", "check", path)).code, 0);
});

test("Aliases that multiply, or contain themselves, are refused", async () => {
  const nine = (item: string) => Array(9).fill(item).join();
  const lists = repeated(12, (level) => `genestack:a${level + 1}: &a${level + 1} [${nine(`*a${level}`)}]`);
  await assertRefused(stackFile("genestack:a0: &a0 [x]", ...lists), /alias/);
  const merges = repeated(
    12,
    (level) => `genestack:a${level + 1}: &a${level + 1} { <<: [${nine(`*a${level}`)}] }`,
  );
  await assertRefused(stackFile("genestack:a0: &a0 { x: 1 }", ...merges), /alias/);
  const copies = `genestack:b: [${repeated(1000, () => "*a").join()}]`;
  await assertRefused(
    stackFile(`genestack:a: &a ${"x".repeat(100_000)}`, copies),
    /expand to more than 8 MiB/,
  );
  await assertRefused(stackFile("genestack:a: &a [*a]"), /alias/);
});

test("A file that is too large or too deep is refused", async () => {
  await assertRefused(stackFile(`genestack:region: ${"x".repeat(3_000_000)}`), /larger than 2 MiB/);
  await assertRefused(
    stackFile(`genestack:a: ${"[".repeat(10_000)}${"]".repeat(10_000)}`),
    /nested too deeply/,
  );
});

test("An overlay with a key twice is refused", () => {
  assert.throws(() => overlaid({}, stackFile("genestack:region: a", "genestack:region: b")), /region twice/);
});

test("A long value is shortened in its message", async () => {
  const { code, out } = await run(
    "config",
    "check",
    stackFile(`genestack:footprint: ${"x".repeat(1_000_000)}`),
  );
  assert.deepEqual([code, out.length < 500], [1, true]);
});

test("An object that the API server would refuse is refused, and one at the limit is not", () => {
  const mib = "x".repeat(2 ** 20);
  const object = (kind, fields, metadata = {}) => ({
    apiVersion: "v1",
    kind,
    metadata: { name: "it", ...metadata },
    ...fields,
  });
  refuseOversized(object("ConfigMap", { data: { a: mib } }));
  refuseOversized(object("Secret", { data: { a: btoa(mib) } }));
  for (const [large, reason] of [
    [object("ConfigMap", { data: { a: mib, b: "x" } }), /1025 KiB of data/],
    [object("Secret", { data: { a: btoa(mib) }, stringData: { b: "x" } }), /of data/],
    [object("Service", {}, { annotations: { a: mib } }), /of annotations/],
    [object("Pod", { spec: { a: mib, b: mib } }), /of content/],
  ])
    assert.throws(() => refuseOversized(large), reason);
});
