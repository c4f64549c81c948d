import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../paths";

const salt = /^encryptionsalt: .*\n?/m;

/**
 * Returns how to undo changes to the stack files, which a killed test cannot do itself. The salt is left as it is then, because
 * it belongs to the state.
 */
export function keepStackFiles(folder = project): () => void {
  const files = ["aio", "base"].map((stack) => join(folder, `Pulumi.${stack}.yaml`));
  const before = files.map((file) => readFileSync(file, "utf8").replace(salt, ""));
  return () => {
    for (const [index, file] of files.entries()) {
      const now = readFileSync(file, "utf8");
      if (now.replace(salt, "") !== before[index])
        writeFileSync(file, `${before[index]}${salt.exec(now)?.[0] ?? ""}`);
    }
  };
}
