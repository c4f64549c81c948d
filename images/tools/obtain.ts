import { existsSync } from "node:fs";
import { join } from "node:path";
import { download, type Release } from "./download";
import { buildGo, builtPath, type GoProgram } from "./go";

/**
 * Returns the path of one executable: from the official release if that can be downloaded, and otherwise built from source. A
 * build that is in the cache is used without asking any server.
 */
export async function obtain(executable: string, release: Release, program: GoProgram): Promise<string> {
  const folder = existsSync(builtPath(program)) ? undefined : await download(release);
  return folder ? join(folder, executable) : buildGo(program);
}
