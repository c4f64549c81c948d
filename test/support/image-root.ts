import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildImages } from "../../images";
import { run } from "../../lib/run";

/* An image's programs, run as root without a container runtime. */

/** Unpacks an image such as `mariadb:11.8`, and returns its root folder, which lasts until this process exits. */
export async function unpackImage(name: string): Promise<string> {
  const [image] = await buildImages([`genestack.local/${name}`]);
  const folder = mkdtempSync(join(tmpdir(), "genestack-image-"));
  process.once("exit", () => rmSync(folder, { recursive: true }));
  await run("tar", ["--extract", "--file", image!.archive], { cwd: folder });
  const blobs = readdirSync(join(folder, "blobs/sha256")).map((blob) => join(folder, "blobs/sha256", blob));
  // The image has one layer, which is its largest blob.
  const [layer] = blobs.sort((a, b) => statSync(b).size - statSync(a).size);
  const root = join(folder, "root");
  mkdirSync(root);
  await run("tar", ["--extract", "--file", layer!], { cwd: root });
  writeFileSync(join(root, "etc/hosts"), "127.0.0.1 localhost\n");
  return root;
}

/** The command that runs a shell script in that root. Its processes and mounts end with the command. */
export function inRoot(root: string, script: string): [command: string, args: string[]] {
  const namespaces = ["--pid", "--fork", "--kill-child", `--mount-proc=${root}/proc`];
  const path = "PATH=/var/lib/openstack/bin:/usr/sbin:/usr/bin";
  const enter = `mount --rbind /dev "$0/dev" && exec chroot "$0" env -i ${path} sh -ec "$1"`;
  return ["unshare", [...namespaces, "sh", "-c", enter, root, script]];
}
