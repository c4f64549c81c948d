import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { namespaceObject } from "../../components/infrastructure/namespace";
import { bin } from "../../lib/paths";
import { clusterFolder, network } from "./node";
import { ready, startProcess } from "./process";

/*
 * An object store that speaks S3, for what replicas on several nodes share. It is a process of the machine, and stands
 * for storage that does not fail with a node.
 */

const name = "object-store";
const folder = join(clusterFolder, name);
const address = `${network.machine}:9000`;

/** Where clients find it, and the Secret of theirs that holds its credentials. */
export const objectStore = { endpoint: `http://${address}`, bucket: "images", secret: name } as const;

/** Of the one account that there is, with the key by which restore points are encrypted. */
export interface Credentials {
  accessKey: string;
  secretKey: string;
  encryptionKey: string;
}

/**
 * The credentials that a folder holds, made where it holds none yet. They last as long as the data: Glance writes them
 * into the location of each image.
 */
export function credentialsIn(folder: string): Credentials {
  const file = join(folder, "credentials.json");
  const known = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Partial<Credentials>) : {};
  const credentials: Credentials = {
    accessKey: randomBytes(10).toString("hex"),
    secretKey: randomBytes(30).toString("base64url"),
    encryptionKey: randomBytes(32).toString("hex"),
    ...known,
  };
  writeFileSync(file, JSON.stringify(credentials), { mode: 0o600 });
  return credentials;
}

/** Arguments of the program for files below `folder`, where a bucket is a folder in `data`, and its environment. */
export const storeProcess = (
  folder: string,
  { accessKey, secretKey }: Pick<Credentials, "accessKey" | "secretKey">,
): [args: string[], variables: Record<string, string>] => [
  [
    `--port=${address}`,
    "--health=/health",
    // A line per request is of no use here.
    "--quiet",
    "posix",
    // Not in extended attributes: not all file systems have them, and ext4's are too small for thousands of parts.
    `--sidecar=${join(folder, "metadata")}`,
    join(folder, "data"),
  ],
  { ROOT_ACCESS_KEY_ID: accessKey, ROOT_SECRET_ACCESS_KEY: secretKey },
];

/** The credentials as the services of OpenStack ask for them, in the namespace that Pulumi takes over later. */
export const objectsFor = (credentials: Credentials): object[] => [
  namespaceObject("openstack"),
  {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: objectStore.secret, namespace: "openstack" },
    data: Object.fromEntries(Object.entries(credentials).map(([name, value]) => [name, btoa(value)])),
  },
];

/** Makes the folders of a store with its bucket where they are missing; returns the credentials that it has. */
export function prepareStore(folder: string): Credentials {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const part of ["metadata", join("data", objectStore.bucket)])
    mkdirSync(join(folder, part), { recursive: true });
  return credentialsIn(folder);
}

/** Starts it with its bucket and waits until it answers; returns the objects by which services may use it. */
export async function startObjectStore(): Promise<object[]> {
  const credentials = prepareStore(folder);
  startProcess(name, join(bin, name), ...storeProcess(folder, credentials));
  await ready(name, 60, async () => (await fetch(`${objectStore.endpoint}/health`)).ok);
  return objectsFor(credentials);
}
