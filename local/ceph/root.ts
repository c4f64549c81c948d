import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { aptOptions, sourcesOf } from "../../images/debian";
import { cached, hashOf } from "../../lib/cache";
import { logs } from "../../lib/paths";
import { run } from "../../lib/run";

const packages = ["ceph-mon", "ceph-mgr", "ceph-osd", "radosgw"];

/** A root file system with Debian 13's Ceph 18. Installing it on the machine would add users and systemd units. */
export async function cephRoot(): Promise<string> {
  const folder = await cached("ceph", hashOf({ paths: [__filename] }), "install Ceph", install);
  return join(folder, "root");
}

async function install(draft: string): Promise<void> {
  mkdirSync(logs, { recursive: true });
  const options = [
    "--mode=root",
    "--variant=minbase",
    "--quiet",
    `--include=${packages.join(",")}`,
    // bcrypt cannot load in the manager's subinterpreters, which breaks all its modules. Only Ceph's dashboard uses it.
    `--customize-hook=sed -i '/^import bcrypt$/d' "$1/usr/share/ceph/mgr/mgr_util.py"`,
    ...(await aptOptions()).map((option) => `--aptopt=${option}`),
  ];
  await run("mmdebstrap", [...options, "trixie", join(draft, "root"), "-"], {
    input: sourcesOf("trixie"),
    log: join(logs, "ceph-root.log"),
  });
}
