import { accessSync, constants, existsSync, readdirSync, readlinkSync } from "node:fs";
import type { Feature, NodeNeed } from "../components/service/needs";
import { UserError } from "../lib/error";
import { attempt } from "../lib/run";
import { textOf } from "../lib/text";

/** Whether this machine has a feature; asking for a kernel module loads it, where there is one. */
const checks: Record<Feature, () => boolean | Promise<boolean>> = {
  "kernel module openvswitch": () => loads("openvswitch"),
  "kernel module dm_mod": () => loads("dm_mod"),
  "kernel module nfs": () => loads("nfs"),
  "/dev/net/tun": () => opens("/dev/net/tun"),
  "/dev/kvm": virtualises,
};

/** A virtual machine may have the device, and processors that refuse. */
export function virtualises(): boolean {
  return opens("/dev/kvm") && /^flags\s*:.*\b(vmx|svm)\b/m.test(textOf("/proc/cpuinfo"));
}

const loads = async (module: string): Promise<boolean> =>
  existsSync(`/sys/module/${module}`) ||
  (await attempt("modprobe", [module]).catch(() => undefined))?.code === 0;

function opens(device: string): boolean {
  try {
    accessSync(device, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Refuses what this machine cannot carry as a node, before anything is applied; says all of it at once. */
export async function refuseUnmetNeeds(needs: NodeNeed[], has = checks): Promise<void> {
  const answers = await Promise.all(needs.map(async (need) => ({ need, met: await has[need.feature]() })));
  const unmet = answers.filter(({ met }) => !met).map(({ need }) => need);
  if (unmet.length === 0) return;
  throw new UserError("this machine does not support the stack's settings", {
    why: unmet
      .map(
        ({ feature, setting, remedy }) =>
          `\n  - ${setting} needs ${feature}, which is missing; fix: ${remedy}`,
      )
      .join(""),
  });
}

/** Refuses a machine whose own libvirtd would take the cloud's servers for its own; that of the cloud is in a container. */
export function refuseOwnLibvirt(processes = "/proc"): void {
  const found = readdirSync(processes)
    .filter((pid) => /^\d+$/.test(pid) && sameMounts(processes, pid))
    .map((pid) => textOf(`${processes}/${pid}/comm`).trim())
    .find((name) => name === "libvirtd" || name === "virtqemud");
  if (!found) return;
  throw new UserError(`this machine runs ${found}`, {
    why: "it would manage the cloud's instances as its own",
    remedy:
      `systemctl disable --now ${found}.service ${found}.socket; ` +
      "or set genestack:nova: { compute: { driver: fake } }, which runs no real instances",
  });
}

function sameMounts(processes: string, pid: string): boolean {
  const mounts = (one: string) => readlinkSync(`${processes}/${one}/ns/mnt`);
  try {
    return mounts(pid) === mounts("self");
  } catch {
    return false; // it has ended
  }
}
