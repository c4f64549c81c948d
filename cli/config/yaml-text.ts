import { type Document, isCollection, LineCounter, parseAllDocuments, type Scalar, visit } from "yaml";
import { messageOf, UserError } from "../../lib/error";
import { contentOf, duplicateKeys, parseOptions, problemOf } from "../../settings/yaml";
import { helmScalar } from "./helm-scalar";
import { templateIn } from "./template";

/** One document of a text in YAML. */
export interface YamlDocument {
  /** What it says. Numbers that are not written as a program would write them, such as 1.10 and 0640, are texts. */
  content: unknown;
  /** The same as helm's templates have it. */
  asHelm: unknown;
  line: number;
}

export interface YamlText {
  documents: YamlDocument[];
  /** Keys that stand twice in a map: helm takes the last one. */
  warnings: { line: number; message: string }[];
}

/** Reads YAML as helm does. `source` says where it is from, for messages, which show nothing of the text but keys. */
export function parseYaml(source: string, given: string): YamlText {
  // The parser takes a carriage return by itself for no line break, which it is to YAML.
  const text = given.replaceAll(/\r\n?/g, "\n");
  const lineCounter = new LineCounter();
  const lineAt = (offset = 0) => lineCounter.linePos(offset).line;
  const lines = text.split("\n");
  const warnings: YamlText["warnings"] = [];
  const fail = (line: number, message: string) => {
    const wrong = lines[line - 1] ?? "";
    const template = templateIn(wrong);
    if (template === undefined)
      throw new UserError(`${source} is not valid YAML`, {
        why: `line ${line}: ${wrong.includes("\u00A0") ? "contains a no-break space, perhaps copied from a web page" : message}`,
        remedy: message.startsWith("Tabs") ? "indent with spaces" : undefined,
      });
    throw new UserError(`${source} is a template`, {
      why: `line ${line} contains ${template}`,
      remedy: "render it, and pass the rendered file",
    });
  };

  const documents = [...parseAllDocuments(text, { ...parseOptions, lineCounter, prettyErrors: false })];
  for (const document of documents) {
    for (const error of document.errors) fail(lineAt(error.pos[0]), problemOf(error));
    for (const { range, source } of duplicateKeys(document))
      warnings.push({
        line: lineAt(range?.[0]),
        message: `duplicate key ${source}; only the last one counts`,
      });
    visit(document, {
      Pair: (_, { key }) => {
        if (isCollection(key)) fail(lineAt(key.range?.[0]), "a map or a list cannot be a key");
      },
    });
  }
  const contentsOf = (document: Document) => {
    try {
      return { content: contentAs(document, asWritten), asHelm: contentAs(document, asHelm) };
    } catch (error) {
      // An alias or a merge that leads nowhere, or expands too far.
      throw new UserError(`${source} is not valid YAML`, { why: messageOf(error) });
    }
  };
  return {
    documents: documents.map((document) => ({
      ...contentsOf(document),
      line: lineAt(document.contents?.range?.[0] ?? document.range[0]),
    })),
    warnings,
  };
}

/** The content, where `read` says what a text without quotes is. */
function contentAs(document: Document, read: (source: string, value: unknown) => unknown): unknown {
  const values = new Map<Scalar, unknown>();
  visit(document, {
    Scalar: (key, node) => {
      if (key === "key" || node.type !== "PLAIN" || node.tag !== undefined || node.source === undefined)
        return;
      values.set(node, node.value);
      node.value = read(node.source, node.value);
    },
  });
  const content = contentOf(document);
  for (const [node, value] of values) node.value = value;
  return content;
}

const asWritten = (source: string, value: unknown) =>
  typeof value === "number" && /^[-+]?[\d.]+$/.test(source) && String(value) !== source ? source : value;

const asHelm = (source: string, value: unknown) =>
  typeof value === "number" || typeof value === "string" ? helmScalar(source) : value;
