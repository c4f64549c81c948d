import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { parse } from "yaml";
import { attempt } from "../../lib/run";

interface Step {
  id?: string;
  run?: string;
  env?: Record<string, string>;
}

const text = readFileSync(join(__dirname, "../../.github/workflows/preview.yml"), "utf8");
const { steps } = (parse(text) as { jobs: { preview: { steps: Step[] } } }).jobs.preview;

const genestack = `#!/bin/sh
case $1 in
check) grep --quiet reachable "$KUBECONFIG" && echo "$KUBECONFIG" | tee kubeconfig-path ;;
plan)
  [ "$PULUMI_BACKEND_URL" != s3://user:password@broken ] || { echo "cannot open $PULUMI_BACKEND_URL" >&2; exit 1; }
  echo "$* [$PULUMI_ACCESS_TOKEN$AWS_SECRET_ACCESS_KEY]" ;;
esac`;

/** Runs the steps that write the comment as a runner would, with a stub of the CLI. */
async function runWorkflow(context: TestContext, secrets: Record<string, string>) {
  const cwd = mkdtempSync(join(tmpdir(), "genestack-workflow-"));
  context.after(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "cli"));
  writeFileSync(join(cwd, "cli/genestack"), genestack, { mode: 0o755 });
  const codes: number[] = [];
  for (const step of steps.filter(({ id }) => id)) {
    const env: Record<string, string> = {
      STACK: "acme/genestack/base",
      PULUMI_ACCESS_TOKEN: "",
      AWS_SECRET_ACCESS_KEY: "",
    };
    for (const [name, value] of Object.entries(step.env ?? {}))
      env[name] = secrets[/secrets\.(\w+)/.exec(value)?.[1] ?? ""] ?? "";
    codes.push((await attempt("bash", ["-e", "-c", step.run!], { cwd, env })).code);
  }
  return { cwd, codes, comment: readFileSync(join(cwd, "plan.md"), "utf8") };
}

test("Only one step gets secrets", () => {
  const count = (within: string) => within.match(/\{\{ secrets\./g)?.length;
  assert.equal(count(JSON.stringify(steps.find(({ id }) => id === "state") ?? {})), count(text));
});

test("A state in Pulumi Cloud or a bucket is read with its credentials", async (context) => {
  const backends: Record<string, string>[] = [
    { PULUMI_ACCESS_TOKEN: "key" },
    { PULUMI_BACKEND_URL: "s3://state", AWS_SECRET_ACCESS_KEY: "key" },
  ];
  for (const secrets of backends) {
    const { comment, codes } = await runWorkflow(context, secrets);
    assert.deepEqual(codes, [0, 0]);
    assert.deepEqual(comment.match(/^plan .*/gm), [
      "plan --stack acme/genestack/base --markdown --policy-pack policy [key]",
      "plan --stack aio --markdown --against HEAD^ []",
    ]);
    assert.match(comment, /The cluster was not consulted/);
  }
});

test("Without secrets the comment compares commits, and says so", async (context) => {
  const { comment } = await runWorkflow(context, {});
  assert.match(comment, /state and the cluster were not consulted.*--stack base [^\n]*--against HEAD\^/s);
});

test("The cluster counts as consulted only if it could be read", async (context) => {
  const withCluster = (KUBECONFIG_CONTENT: string) =>
    runWorkflow(context, { PULUMI_ACCESS_TOKEN: "key", KUBECONFIG_CONTENT });
  assert.match((await withCluster("expired")).comment, /not consulted/);
  const { comment, cwd } = await withCluster("reachable");
  assert.doesNotMatch(comment, /not consulted/);
  assert.equal(existsSync(readFileSync(join(cwd, "kubeconfig-path"), "utf8").trim()), false);
});

test("A failed preview fails the job, and its error stays out of the comment", async (context) => {
  const { comment, codes } = await runWorkflow(context, { PULUMI_BACKEND_URL: "s3://user:password@broken" });
  assert.equal(codes[0], 1);
  assert.match(comment, /preview of stack \S+ failed/);
  assert.doesNotMatch(comment, /password/);
});
