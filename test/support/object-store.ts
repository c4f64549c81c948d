import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildGo } from "../../images/tools/go";
import { objectsFor, objectStore, prepareStore, storeProcess } from "../../local/node/object-store";
import { objectStore as program } from "../../local/tools";
import { eventually } from "./cloud";

/** An object store on this machine, which outlives the cluster. */
export interface OwnStore {
  /** What a cluster needs to use it: a namespace, and the Secret with its credentials. */
  objects: string;
  stop: () => void;
}

/** Starts one where pods look for `objectStore`. */
export async function startOwnStore(): Promise<OwnStore> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-store-"));
  const credentials = prepareStore(folder);
  const [args, variables] = storeProcess(folder, credentials);
  const server = spawn(await buildGo(program), args, {
    env: { ...process.env, ...variables },
    stdio: "inherit",
  });
  await eventually("object store", 60, async () => (await fetch(`${objectStore.endpoint}/health`)).ok);
  return {
    objects: objectsFor(credentials)
      .map((object) => JSON.stringify(object))
      .join("\n---\n"),
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true });
    },
  };
}
