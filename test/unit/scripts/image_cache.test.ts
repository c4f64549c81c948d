import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { programs, python, skip } from "./python";

function qcow2(backingFile: string): Buffer {
  const header = Buffer.alloc(104);
  header.write("QFI\xfb", "latin1");
  header.writeBigUInt64BE(BigInt(header.length), 8);
  header.writeUInt32BE(backingFile.length, 16);
  return Buffer.concat([header, Buffer.from(backingFile)]);
}

const pass = `
import sys, types, unittest.mock
removed = []
class Manager:
    def _remove_old_enough_file(self, base_file, maxage, remove_lock=True): removed.append(base_file)
cache = types.SimpleNamespace(ImageCacheManager=Manager, CONF=types.SimpleNamespace(instances_path=sys.argv[1]), LOG=unittest.mock.Mock())
sys.modules["nova.virt.libvirt"] = types.SimpleNamespace(imagecache=cache)
import image_cache
image_cache.patch_image_cache()
for name in sys.argv[2:]: Manager()._remove_old_enough_file(f"/_base/{name}", 0, remove_lock=False)
print(*removed)`;

test("Only cached files that back no disk on the node are removed", { skip }, async (context) => {
  const instances = mkdtempSync(join(tmpdir(), "genestack-instances-"));
  context.after(() => rmSync(instances, { recursive: true }));
  const disks = {
    "orphan/disk": qcow2("/_base/image"),
    "orphan/disk.swap": qcow2("/_base/swap_512"),
    "orphan/disk.info": "{}",
    "raw/disk": "unused",
    "other.moved/disk.eph0": qcow2("/_base/ephemeral_1_0706d66"),
  };
  for (const [path, content] of Object.entries(disks)) {
    mkdirSync(join(instances, path, ".."), { recursive: true });
    writeFileSync(join(instances, path), content);
  }
  const cached = ["image", "swap_512", "ephemeral_1_0706d66", "unused"];
  const { stdout, stderr } = await python(["-c", pass, instances, ...cached], { PYTHONPATH: programs });
  assert.equal(stdout.trim(), "/_base/unused", stderr);
});
