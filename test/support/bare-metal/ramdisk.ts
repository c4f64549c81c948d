import { join } from "node:path";
import { layerOf } from "../../../images/archive";
import { debianImage } from "../../../images/debian-image";
import { pythonImage } from "../../../images/definitions";
import { cached, hashOf } from "../../../lib/cache";
import { run } from "../../../lib/run";
import { testLock } from "../locks";

const lock = testLock("ironic-python-agent-9.11");

/** What Ironic starts on machines, with the programs that it calls there. */
const image = pythonImage({
  reference: "genestack.local/ironic-python-agent:9.11",
  packages: [
    ...["linux-image-cloud-amd64", "udev", "kmod", "busybox", "udhcpc", "iproute2"],
    ...["bsdextrautils", "dmidecode", "dosfstools", "e2fsprogs", "fdisk", "gdisk", "hdparm", "lshw", "mdadm"],
    ...["nvme-cli", "parted", "psmisc", "qemu-utils", "smartmontools"],
  ],
  python: lock,
  scripts: [],
});

/** The kernel and the files that machines start from a CD of Ironic's. */
export async function deployRamdisk(): Promise<{ kernel: string; ramdisk: string }> {
  const script = join(__dirname, "pack-ramdisk.sh");
  const init = join(__dirname, "init");
  const hash = hashOf({
    texts: [JSON.stringify(image)],
    paths: [script, init, `${lock}.txt`],
  });
  const folder = await cached("deploy-ramdisk", hash, "build Ironic's ramdisk", async (draft) => {
    const archive = await debianImage(image);
    await run("sh", [script, archive, await layerOf(archive), init, draft]);
  });
  return { kernel: join(folder, "kernel"), ramdisk: join(folder, "ramdisk") };
}
