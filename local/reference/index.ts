import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { schema } from "../../settings/schema";
import { project } from "../../lib/paths";
import { commandsPage } from "./commands-page";
import { descriptions } from "./settings";
import { settingsPage } from "./settings-page";
import { stackSchema } from "./stack-schema";

/** Path -> what `make reference` writes there. */
export const generatedFiles = (): Record<string, string> => ({
  "docs/reference/settings.md": `${settingsPage()}\n`,
  "docs/reference/commands.md": `${commandsPage()}\n`,
  "settings/stack.schema.json": `${JSON.stringify(stackSchema(), undefined, 1)}\n`,
  "Pulumi.yaml": describedProject(),
});

/** Pulumi.yaml with the description of each setting. */
function describedProject(): string {
  const document = parseDocument(readFileSync(join(project, "Pulumi.yaml"), "utf8"));
  for (const name of Object.keys(schema.shape))
    document.setIn(
      ["config", `genestack:${name}`, "description"],
      document.createNode(descriptions[name]!.description),
    );
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
