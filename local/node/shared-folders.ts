import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../lib/run";
import type { Node } from "./node";

/*
 * Folders whose mounts pods and the machine see of each other, where the machine itself is the node.
 */

/** Network namespaces. On most machines everything is shared in that way, by systemd; it is a mount of its own elsewhere. */
const namespaces = "/run/netns";

/**
 * Disks and definitions of servers, and who the node is to Nova. They lie in the node's folder, where `make destroy` deletes
 * them; another cloud on this machine would refuse them, and a libvirt of the machine's own has its own ones back afterwards.
 */
const ofServers = ["/etc/libvirt", "/var/lib/libvirt", "/var/lib/nova"];

const ownFolder = (node: Node, folder: string) => join(node.folder, "own", folder);

interface Mount {
  folder: string;
  /** What of its file system is mounted. */
  root: string;
  /** Whether others see what is mounted in it: proc(5) has `shared:N` among the optional fields of mountinfo. */
  isShared: boolean;
}

const mounts = (): Mount[] =>
  readFileSync("/proc/self/mountinfo", "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split(" "))
    .map((fields) => ({
      folder: fields[4]!,
      root: fields[3]!,
      isShared: fields.slice(6, fields.indexOf("-")).some((one) => /^shared:/.test(one)),
    }));

const isOwn = ({ folder, root }: Mount) => ofServers.includes(folder) && root.endsWith(`/own${folder}`);

/** Earlier versions mounted the machine's own folder on itself. */
const isEarlier = ({ folder, root }: Mount) => ofServers.includes(folder) && root === folder;

/** @param isRunning whether pods have the folders already, which are then left as they are */
export async function shareFolders(node: Node, isRunning: boolean): Promise<void> {
  if (isRunning && existsSync("/var/lib/nova/compute_id")) return;
  const known = mounts();
  const isShared = (folder: string) => known.some((mount) => mount.folder === folder && mount.isShared);
  if (!isShared("/") && !isShared(namespaces)) await share(namespaces, namespaces);
  for (const folder of ofServers)
    if (!known.some((mount) => mount.folder === folder && isOwn(mount)))
      await share(ownFolder(node, folder), folder);
}

async function share(from: string, folder: string): Promise<void> {
  for (const path of [from, folder]) mkdirSync(path, { recursive: true });
  await run("mount", ["--rbind", from, folder]);
  await run("mount", ["--make-rshared", folder]);
}

/** Takes away the mounts that `shareFolders` made. Network namespaces of others, which lie in theirs, keep it. */
export async function unshareFolders(): Promise<void> {
  const known = mounts();
  for (const mount of known) if (isOwn(mount) || isEarlier(mount)) await run("umount", [mount.folder]);
  const isMount = known.some(({ folder }) => folder === namespaces);
  if (isMount && !known.some(({ folder }) => folder.startsWith(`${namespaces}/`)))
    await run("umount", [namespaces]);
}
