import { spawn } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installPackages } from "../../../images/uv";
import { cached, hashOf } from "../../../lib/cache";
import { run } from "../../../lib/run";
import { virtualises } from "../../../local/node-features";
import { testLock } from "../locks";
import { project } from "../preview";
import { machineInterface } from "./network";

export { deployRamdisk } from "./ramdisk";

/** A machine whose management controller speaks Redfish, emulated. */
export interface Machine {
  /** URL of the controller. */
  controller: string;
  system: string;
  mac: string;
  /** Turns machine and controller off, and forgets them. */
  remove: () => void;
}

export const diskSize = 5 * 2 ** 30;

/** @param address of this machine, at which the cloud's pods reach it */
export async function startMachine(address: string): Promise<Machine> {
  await run("sh", [join(project, "lib/prerequisites.sh"), "bare-metal"], { timeout: 600 });
  const folder = mkdtempSync(join(tmpdir(), "genestack-machine-"));
  writeFileSync(join(folder, "disk"), "");
  // Ironic writes to none of less than 4 GiB.
  truncateSync(join(folder, "disk"), diskSize);
  const system = "6f1b5cb8-8a3c-4c2c-9df2-2f8e1f0a7b11";
  const mac = "52:54:00:ab:cd:01";
  const log = openSync(join(folder, "controller.log"), "a");
  const args = [
    join(__dirname, "machine.py"),
    folder,
    address,
    system,
    mac,
    machineInterface,
    virtualises() ? "kvm" : "tcg",
  ];
  // A group of its own, which QEMU is in as well.
  const child = spawn(await emulator(), args, { stdio: ["ignore", log, log], detached: true });
  closeSync(log);
  return {
    controller: `http://${address}:8000`,
    ...{ system, mac },
    remove: () => {
      process.kill(-child.pid!, "SIGKILL");
      rmSync(folder, { recursive: true });
    },
  };
}

/** A Python with sushy-tools. */
async function emulator(): Promise<string> {
  const lock = `${testLock("sushy-tools-2.2")}.txt`;
  const folder = await cached("sushy-tools", hashOf({ paths: [lock] }), "install sushy-tools", (draft) =>
    installPackages(join(draft, "venv"), ["--require-hashes", "--requirements", lock]),
  );
  return join(folder, "venv/bin/python");
}
