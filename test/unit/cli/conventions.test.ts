import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";
import { UsageError } from "../../../cli/command";
import { withProgress } from "../../../cli/output";
import { project } from "../../../lib/paths";
import { createCheckoutProgram } from "../../../local/commands";
import { version } from "../../../package.json";
import { run } from "./run";
import { calls, config, give, giveLines, point, update, useStubs } from "./stubs";

/* What all commands have in common. */

useStubs();

const genestack = join(project, "cli", "genestack");
const commands = createCheckoutProgram().tree();
const wordsOf = (command: (typeof commands)[number]) => command.path().split(" ").slice(1);

test("--version and -h succeed, and so does a group without its subcommand", async () => {
  assert.deepEqual(await run("--version"), { code: 0, out: version, err: "" });
  for (const command of commands)
    for (const args of command.commands.length > 0 ? [["-h"], ["help"], []] : [["-h"]]) {
      const { code, out } = await run(...wordsOf(command), ...args);
      assert.deepEqual([code, out.startsWith(`Usage: ${command.path()} `)], [0, true], command.path());
    }
});

test("Every command refuses a stray argument before it does anything", async () => {
  for (const command of commands) {
    if (command.registeredArguments.some(({ variadic }) => variadic)) continue;
    const valid = command.registeredArguments.map(({ argChoices }) => argChoices?.[0] ?? "1");
    await assert.rejects(
      run(...wordsOf(command), ...valid, "aio"),
      (error) => error instanceof UsageError && /too many arguments|unknown command/.test(error.message),
      command.path(),
    );
  }
  await assert.rejects(run("check", "aio"), /fix: to choose a stack, pass --stack NAME/);
  await assert.rejects(run("restore", point.name, "--drill"), /--drill can only test the newest backup/);
  assert.equal(calls(), "");
});

test("-s and -y are --stack and --yes", async () => {
  give("history", [update(config), update(config)]);
  give("jobs", { items: [] });
  assert.equal((await run("rollback", "1", "-s", "acme/genestack/base", "-y")).code, 0);
  assert.match(calls(), /^pulumi up .*--stack acme\/genestack\/base/m);
});

test("Every command takes --stack", async () => {
  const without = commands.filter(
    (command) => command.commands.length === 0 && !command.options.some(({ long }) => long === "--stack"),
  );
  assert.deepEqual(without.map(wordsOf), []);
  assert.equal((await run("config", "explain", "nova.conf", "DEFAULT", "debug", "--stack=base")).code, 0);
  assert.equal(calls(), "");
});

test("A command that needs only the cluster reads the state only for --stack", async () => {
  assert.equal((await run("backup", "list")).code, 0);
  assert.doesNotMatch(calls(), /^pulumi/m);
  assert.match((await run("backup", "list", "--stack", "base")).out, RegExp(point.name));
  assert.match(calls(), /^pulumi stack export --stack base/m);
});

test("With --stack, such a command refuses another cluster and a stack without a cloud", async () => {
  give("identity", "cluster-2 namespace-2");
  const nodeCommands = ["drain", "undrain", "remove"].map((action) => ["node", action, "compute-1"]);
  for (const words of [["backup"], ["orphans"], ["verify"], ...nodeCommands])
    await assert.rejects(run(...words, "--stack", "base"), /belongs to another Kubernetes cluster/);
  give("state", { deployment: {} });
  await assert.rejects(run("backup", "--stack", "base"), /stack "base" has no cloud/);
  give("state", "");
  await assert.rejects(run("backup", "--stack", "base"), /stack "base" does not exist/);
  assert.doesNotMatch(calls(), /^kubectl (?!config|get namespaces)/m);
});

test("plan --exit-code tells changes from none, and plan alone succeeds with both", async () => {
  const inputs = { apiVersion: "v1", kind: "Service", metadata: { name: "new" } };
  const { code, out } = await run("plan", "--exit-code");
  assert.deepEqual([code, out], [0, "No changes."]);
  give("preview", { steps: [{ newState: { type: "kubernetes:core/v1:Service", inputs } }] });
  assert.equal((await run("plan", "--exit-code")).code, 3);
  assert.equal((await run("plan")).code, 0);
});

test("Backups are listed under a header, and a new one is named in JSON", async () => {
  giveLines({ ...point, until: "20261222T093000Z" }, { name: "20261221T011500Z", unreadable: "damaged" });
  assert.deepEqual((await run("backup", "list")).out.split("\n"), [
    "name              size  databases  binary log until  reason",
    "20261222T011500Z  7 MB  2          20261222T093000Z  on schedule",
    "20261221T011500Z  -     -          -                 unreadable: damaged",
  ]);
  give("logs", `warning: slow\n${point.name}: 2 databases\n`);
  assert.equal(JSON.parse((await run("backup", "--json")).out).name, point.name);
});

test("Every command that has a result takes --json", () => {
  const without = commands.filter(
    (command) => command.commands.length === 0 && !command.options.some(({ long }) => long === "--json"),
  );
  const names = without.map((command) => wordsOf(command).join(" "));
  // One prints JSON anyway, and the other a script. Fault injection has no result.
  assert.deepEqual(
    names.filter((name) => !name.startsWith("local node ")),
    ["images contents", "local ceph", "completion"],
  );
});

test("With --json, stdout of restore and rollback has only the result, and stderr has Pulumi's output", () => {
  give("history", [update(config), update(config)]);
  give("jobs", { items: [] });
  give("up", "echo Updating");
  for (const [args, result] of [
    [["rollback", "1"], { stack: "base", update: 1, backup: null }],
    [
      ["restore", "latest", "--services=heat"],
      { stack: "base", point: point.name, services: ["heat"], findings: [] },
    ],
  ]) {
    const { status, stdout, stderr } = spawnSync(genestack, [...(args as string[]), "--yes", "--json"], {
      encoding: "utf8",
    });
    assert.equal(status, 0, stderr);
    assert.deepEqual(JSON.parse(stdout), result);
    assert.match(stderr, /^Updating$/m);
  }
});

test("upgrade --json lists the steps", async () => {
  const [first] = JSON.parse((await run("upgrade", "2025.1", "--no-plans", "--json")).out);
  assert.deepEqual(first, { services: ["keystone"], release: "2025.1" });
});

test("Progress appears on stderr only for slow work", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  const stderr = context.mock.method(console, "error", () => undefined);
  await withProgress("Quick", async () => context.mock.timers.tick(1000));
  await withProgress("Slow", async () => context.mock.timers.tick(3000));
  context.mock.timers.tick(60_000);
  const lines = stderr.mock.calls.map((call) => call.arguments[0]);
  assert.deepEqual(
    lines.filter((line) => /^(Quick|Slow)/.test(line)),
    ["Slow..."],
  );
});

test("Errors are colored on a terminal, unless NO_COLOR is set", () => {
  const command = `${genestack} check aio`;
  const env = { PATH: process.env.PATH, TERM: "xterm" };
  const onTerminal = (more = {}) =>
    spawnSync("script", ["-qec", command, "/dev/null"], { encoding: "utf8", env: { ...env, ...more } });
  const colored = onTerminal();
  assert.equal(colored.status, 2);
  assert.ok(colored.stdout.startsWith("\x1b[31merror:\x1b[0m too many arguments"), colored.stdout);
  assert.match(onTerminal({ NO_COLOR: "1" }).stdout, /^error: too many arguments/);
  assert.match(spawnSync("sh", ["-c", command], { encoding: "utf8", env }).stderr, /^error: too many/);
});

test("Bash completes commands, options, choices and stacks", async () => {
  const { out: script } = await run("completion", "bash");
  const complete = (...words: string[]) => {
    const call = 'COMP_WORDS=(genestack "$@"); COMP_CWORD=$#; _genestack; echo "${COMPREPLY[*]}"';
    return execFileSync("bash", ["-c", `${script}\n${call}`, "bash", ...words], { encoding: "utf8" }).trim();
  };
  assert.equal(complete("r"), "restore rollback");
  assert.equal(complete("local", "node", "st"), "stop start");
  assert.equal(complete("config", "check", "nova.conf", "--no"), "--no-secrets");
  assert.equal(complete("backup", "l"), "list");
  assert.equal(complete("plan", "-s", ""), "base");
});
