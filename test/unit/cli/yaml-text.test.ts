import assert from "node:assert/strict";
import { test } from "node:test";
import { parseYaml } from "../../../cli/config/yaml-text";
import { UserError } from "../../../lib/error";

/** What helm 3.20.2 prints for `{{ .Values.key }}`. */
const printed: [text: string, byHelm: unknown, meant?: unknown][] = [
  ["off", false, "off"],
  ["Y", true, "Y"],
  ["true", true, true],
  ["'off'", "off", "off"],
  ["100000", "100000", 100000],
  ["1000000", "1e+06", 1000000],
  ["1234567", "1.234567e+06", 1234567],
  ["123456789012", "1.23456789012e+11", 123456789012],
  ["12345678901234567890", "1.2345678901234567e+19", "12345678901234567890"],
  ["0.00001", "1e-05", 0.00001],
  ["0640", "416", "0640"],
  ["0888", "888", "0888"],
  ["0o17", "15", 15],
  ["0x1F", "31", 31],
  ["0b11", "3", "0b11"],
  ["1_000", "1000", "1_000"],
  ["1.10", "1.1", "1.10"],
  ["1e3", "1000", 1000],
  ["2024-01-02", "2024-01-02", "2024-01-02"],
  ["12:30:45", "12:30:45", "12:30:45"],
  ["-1", "-1", -1],
  ["0", "0", 0],
];

test("Texts without quotes: as they are written, and as helm has them", () => {
  for (const [text, byHelm, meant] of printed) {
    const [document] = parseYaml("values.yaml", `key: ${text}\n`).documents;
    assert.deepEqual([document!.content, document!.asHelm], [{ key: meant }, { key: byHelm }], text);
  }
});

test("A key that stands twice is a warning, and the last one counts", () => {
  const { documents, warnings } = parseYaml("values.yaml", "a:\r\n  workers: 1\r\n  workers: 2\r\n");
  assert.deepEqual(documents[0]!.content, { a: { workers: 2 } });
  assert.deepEqual(warnings, [{ line: 3, message: "duplicate key workers; only the last one counts" }]);
});

test("Line breaks of any system", () => {
  for (const end of ["\n", "\r\n", "\r"]) {
    const { documents } = parseYaml("values.yaml", ["# all", "a: |", "  b", "  c", "d: e", ""].join(end));
    assert.deepEqual(documents[0]!.content, { a: "b\nc\n", d: "e" });
  }
});

test("Documents with their lines, and an empty text, which has none", () => {
  const { documents } = parseYaml("values.yaml", "# first\n---\na: &a { b: 1 }\n---\n---\nc: d\n");
  assert.deepEqual(
    documents.map(({ content, line }) => [content, line]),
    [
      [{ a: { b: 1 } }, 3],
      [null, 4],
      [{ c: "d" }, 6],
    ],
  );
  assert.deepEqual(parseYaml("values.yaml", "").documents, []);
});

test("A template is named as one, wherever it breaks YAML", () => {
  for (const line of [
    "a: {{ .Values.a }}",
    "a: {{ a }}-b",
    "{{- if .Values.a }}",
    "{% if a %}",
    "a: {% b %}",
  ])
    assert.throws(
      () => parseYaml("nova.yaml", `b: 1\n${line}\n`),
      /nova\.yaml is a template: line 2 contains \{.*\n {2}fix: render it/,
      line,
    );
  assert.deepEqual(parseYaml("nova.yaml", "a: '{{ b }}'\n").documents[0]!.content, { a: "{{ b }}" });
});

test("What is no YAML is named with its line, and shows nothing of the text", () => {
  const wrong = (text: string, message: RegExp) =>
    assert.throws(
      () => parseYaml("nova.yaml", text),
      (error) => error instanceof UserError && message.test(error.message) && !/hidden/.test(error.message),
    );
  wrong("a:\n\tpassword: hidden\n", /not valid YAML: line 2: Tabs .*\n {2}fix: indent with spaces/);
  wrong("a:\u00A0b\nc: hidden\n", /not valid YAML: line 1: contains a no-break space/);
  wrong("a: b\npassword: 'hidden\n", /not valid YAML: line [23]: Missing closing 'quote/);
  wrong("a: *b\n", /not valid YAML: Unresolved alias .*: b/);
  wrong("a: { <<: 5 }\n", /not valid YAML: Merge sources must be maps/);
  wrong("a: b\n? [hidden]\n: c\n", /not valid YAML: line 2: a map or a list cannot be a key/);
});
