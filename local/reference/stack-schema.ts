import { descriptions, type JsonSchema, readSchema, type Setting } from "./settings";

/** The JSON Schema of a stack file, for editors. The program checks more: OpenStack options, and settings against each other. */
export function stackSchema(): JsonSchema {
  const { root, settings } = readSchema();
  const definitions = root.definitions as Record<string, JsonSchema>;
  for (const setting of settings) annotate(setting);
  // Dozens of components take patches.
  for (const { node } of settings.filter(({ key }) => key === "*.patches")) {
    definitions.patches = { ...node };
    replace(node, { $ref: "#/definitions/patches" });
  }
  const keys = Object.entries(root.properties!).map(([name, node]) => [`genestack:${name}`, node]);
  return {
    $schema: root.$schema,
    title: "Genestack stack file",
    type: "object",
    properties: {
      config: {
        type: "object",
        properties: Object.fromEntries(keys),
        // The settings of providers.
        patternProperties: { "^(?!genestack:)": {} },
        additionalProperties: false,
      },
    },
    definitions,
  };
}

function annotate({ node, key, path }: Setting): void {
  if (!key) return;
  const { description, example, alsoAccepts } = descriptions[key]!;
  // YAML reads a release such as 2025.1, or 2 CPUs, as a number: settings/coerce.ts.
  const other = /(^|\.)(release|cpu)$/.test(path) ? { type: "number" as const } : alsoAccepts;
  if (other) replace(node, { anyOf: [{ ...node }, other] });
  node.description = description;
  // The examples of all services are Nova's.
  const isForeign = key.startsWith("SERVICE.") && !path.startsWith("nova.");
  if (example !== undefined && !isForeign) node.examples = [example];
}

function replace(node: JsonSchema, content: JsonSchema): void {
  for (const key of Object.keys(node)) delete node[key];
  Object.assign(node, content);
}
