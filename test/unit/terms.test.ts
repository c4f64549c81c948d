import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import ts from "typescript";
import { project } from "../../lib/paths";
import { pages, textOf } from "../support/manual";

/* Operators search for the terms of OpenStack and Kubernetes, so the manual and the messages must not paraphrase them. */

/** The term -> its paraphrases. Words that are right in some contexts, such as "server", need a reviewer. */
const terms = {
  // `authority` is also a key, listed after `acme`.
  CA: /(?<!certificate |acme, )\bauthorit(y|ies)\b/i,
  signs: /\bvouch/i,
  gateway: /\bthe way in\b/i,
  CPU: /\bprocessors?\b/i,
  "Nova's database": /\bthe books\b/i,
  "live migration": /\bmov(es?|ing) (a|the) servers?\b/i,
  "floating IP": /\bfloating address/i,
  "DNS server": /\bname servers?\b/i,
  recreated: /\banew\b/i,
  removed: /\btaken away\b/i,
  fix: /\b(mends?|remedy|remedies)\b/i,
  "node, replica or pod": /\bservers? of (the |a )?(OVN|MariaDB|RabbitMQ|database|queue|cache|cluster)\b/i,
  "routes to": /\bleads? to\b/i,
  upgraded: /\btaken over\b/i,
  "service catalog": /\b(Keystone's|service) catalogue\b/i,
  RBAC: /\bwho may do what\b/i,
  "optional services": /\bfurther services?\b/i,
  backup: /\brestore points?\b/i,
  "restore test": /\bdrills?\b/i,
  credentials: /\blog-ins?\b/i,
};

/** Code, paths, flags and setting names keep their spelling. */
const proseOf = (text: string) =>
  text.replace(/```[^]*?```|`[^`]*`|\S*[\w-][/_.:=|]\w\S*|\S*-drills?\b/g, "");

const paraphrasesIn = (place: string, text: string) =>
  Object.entries(terms).flatMap(([term, pattern]) => {
    const found = pattern.exec(proseOf(text));
    return found ? [`${place}: "${found[0]}" should be "${term}"`] : [];
  });

/** The string literals of a source file that have several words, except comments in the files that it writes. */
function messagesOf(file: string) {
  const messages: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) messages.push(node.text);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, textOf(file), ts.ScriptTarget.Latest));
  return messages.filter((text) => /\w \w+ \w/.test(text) && !text.startsWith("# "));
}

/** The quoted strings of a script or Go file that have several words, except in comments and docstrings. */
function quotedIn(source: string) {
  const code = source.replace(/^\s*"""[^]*?"""$|^\s*(#|\/\/).*$/gm, "");
  return [...code.matchAll(/"([^"\n]*)"|'([^'\n]*)'/g)]
    .map(([, double, single]) => (double ?? single!).replace(/\{\w+\}/g, "VALUE"))
    .filter((text) => /\w \w+ \w/.test(text));
}

const sourceFiles = (...patterns: string[]) =>
  execFileSync("git", ["ls-files", ...patterns, ":!test", ":!*_test.go", ":!releases/catalogue/types"], {
    cwd: project,
    encoding: "utf8",
  })
    .trim()
    .split("\n");

test("A paraphrase is found in prose, but not in code", () => {
  assert.deepEqual(paraphrasesIn("page", "Assign a floating address. Run `a drill` or test/drills/a.ts."), [
    'page: "floating address" should be "floating IP"',
  ]);
});

test("The manual, including the help of commands and settings, uses the standard terms", () => {
  assert.deepEqual(
    pages.flatMap((page) => paraphrasesIn(page, textOf(page))),
    [],
  );
});

test("Errors, prompts, plans and alerts use the standard terms", () => {
  const files = sourceFiles("*.ts");
  assert.ok(files.includes("components/monitoring/alerts.ts"));
  assert.deepEqual(
    files.flatMap((file) => messagesOf(file).flatMap((message) => paraphrasesIn(file, message))),
    [],
  );
});

test("The messages of scripts and Go programs use the standard terms", () => {
  assert.deepEqual(quotedIn('# "is a comment"\necho "is a message" >&2'), ["is a message"]);
  const files = sourceFiles("*.sh", "*.py", "*.go");
  assert.ok(files.includes("components/openstack/ovn/scripts/ovn-addresses.sh"));
  assert.deepEqual(
    files.flatMap((file) => quotedIn(textOf(file)).flatMap((message) => paraphrasesIn(file, message))),
    [],
  );
});
