import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { aptOptions, sourcesOf } from "../images/debian";
import { cached, hashOf } from "../lib/cache";
import { logs } from "../lib/paths";
import { run } from "../lib/run";

const sources = join(__dirname, "guest");

/** What the disk is made of, and with. Nothing of it is installed: programs find their libraries where they are unpacked. */
const packages = [
  ...["linux-image-cloud-amd64", "busybox-static", "curl", "dropbear-bin", "e2fsprogs", "util-linux"],
  ...["base-files", "coreutils", "dash", "dosfstools", "fdisk", "findutils", "kmod", "mtools"],
  ...["syslinux", "syslinux-common", "xz-utils"],
];

/** A small disk for servers, raw: it boots in a few seconds, even emulated, and says what it finds. Made of Debian's packages. */
export async function guestImage(): Promise<string> {
  const hash = hashOf({ paths: [sources, __filename] });
  const folder = await cached("guest", hash, "build the guest image", makeImage);
  return join(folder, "disk.img");
}

async function makeImage(draft: string): Promise<void> {
  mkdirSync(logs, { recursive: true });
  const hooks = [
    `mkdir "$1/guest"`,
    `copy-in ${readdirSync(sources)
      .map((file) => join(sources, file))
      .join(" ")} /guest`,
    `chroot "$1" sh /guest/build.sh`,
    `copy-out /guest/disk.img ${draft}`,
  ];
  await run(
    "mmdebstrap",
    [
      ...["--mode=root", "--variant=extract", "--format=null", "--quiet", `--include=${packages.join(",")}`],
      ...hooks.map((hook) => `--extract-hook=${hook}`),
      ...(await aptOptions()).map((option) => `--aptopt=${option}`),
      ...["trixie", "-", "-"],
    ],
    { input: sourcesOf("trixie"), env: { TMPDIR: draft }, log: join(logs, "guest-image.log") },
  );
}
