import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildGo } from "../../images/tools/go";
import { run } from "../../lib/run";
import {
  type Credentials,
  objectsFor,
  objectStore,
  prepareStore,
  storeProcess,
} from "../../local/node/object-store";
import { objectStore as program } from "../../local/tools";
import { eventually } from "./cloud";

/** An object store on this machine, which outlives the cluster. */
export interface OwnStore {
  /** What a cluster needs to use it: a namespace, and the Secret with its credentials. */
  objects: string;
  /** Revokes its keys, and returns `objects` with new ones. oslo.config needs their `$` escaped. */
  rotateKeys: (options: { escaped: boolean }) => Promise<string>;
  stop: () => void;
}

/** Starts one where pods look for `objectStore`. */
export async function startOwnStore(): Promise<OwnStore> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-store-"));
  const credentials = prepareStore(folder);
  let server = await serve(folder, credentials);
  return {
    objects: manifestsFor(credentials),
    rotateKeys: async ({ escaped }) => {
      server.kill();
      await once(server, "exit");
      const rotated = { ...credentials, accessKey: randomUUID(), secretKey: `${randomUUID()}/+$x` };
      server = await serve(folder, rotated);
      return manifestsFor({ ...rotated, secretKey: rotated.secretKey.split("$").join(escaped ? "$$" : "$") });
    },
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Gives the current cluster the `objects` of a store. */
export const useStore = (objects: string): Promise<string> =>
  run("kubectl", ["apply", "--server-side", "--filename=-"], { input: objects });

async function serve(folder: string, credentials: Credentials): Promise<ChildProcess> {
  const [args, variables] = storeProcess(folder, credentials);
  const server = spawn(await buildGo(program), args, {
    env: { ...process.env, ...variables },
    stdio: "inherit",
  });
  await eventually("object store", 60, async () => (await fetch(`${objectStore.endpoint}/health`)).ok);
  return server;
}

const manifestsFor = (credentials: Credentials): string =>
  objectsFor(credentials)
    .map((object) => JSON.stringify(object))
    .join("\n---\n");
