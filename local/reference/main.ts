import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { generatedFiles } from ".";

/* `make reference` */
for (const [path, text] of Object.entries(generatedFiles())) writeFileSync(join(project, path), text);
