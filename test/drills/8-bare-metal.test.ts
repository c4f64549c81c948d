import assert from "node:assert/strict";
import { closeSync, cpSync, mkdtempSync, openSync, rmSync, statSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { guestImage } from "../../local/guest-image";
import { footprints } from "../../settings/footprints";
import { deployRamdisk, diskSize, type Machine, startMachine } from "../support/bare-metal";
import { createSwitch, network, nodeInterface, removeSwitch } from "../support/bare-metal/network";
import { createImage, endpoints, eventually, kubectlJson, openstack, up } from "../support/cloud";
import { addServices } from "../support/services";

/* Ironic takes up an emulated machine, and Nova hands it out as a server. */

/** Emulated, it takes minutes to start. */
const patience = 1200;

let machine: Machine;
let address: string;

before(async () => {
  const { kernel, ramdisk } = await deployRamdisk();
  const agent = {
    kernel: await upload("agent-kernel", "aki", kernel),
    ramdisk: await upload("agent-ramdisk", "ari", ramdisk),
  };
  await createSwitch();
  const metal = { bridge: "br-metal", interface: nodeInterface };
  await addServices(["ironic"], {
    "genestack:neutron": { providerNetworks: { ...footprints.aio.network.providerNetworks, metal } },
    // Only what tells of partitions is erased, not all of the disk.
    "genestack:ironic": {
      agent,
      network,
      config: { "ironic.conf": { deploy: { erase_devices_priority: 0 } } },
    },
  });
  const { items } = await kubectlJson("get", "nodes");
  address = items[0].status.addresses.find(({ type }: { type: string }) => type === "InternalIP").address;
  machine = await startMachine(address);
});

after(async () => {
  await run("openstack", ["server", "delete", "--wait", "metal"]).catch(() => {});
  await baremetal("node", "maintenance", "set", "metal").catch(() => {});
  await baremetal("node", "delete", "metal").catch(() => {});
  machine?.remove();
  await run("openstack", ["flavor", "delete", "metal"]).catch(() => {});
  await run("openstack", ["image", "delete", "agent-kernel", "agent-ramdisk", "metal"]).catch(() => {});
  await run("openstack", ["network", "delete", "baremetal"]).catch(() => {});
  await up();
  await removeSwitch();
});

const baremetal = (...args: string[]) => run("openstack", ["baremetal", ...args], { timeout: patience });

async function upload(name: string, format: string, file: string): Promise<string> {
  const formats = ["--disk-format", format, "--container-format", format];
  const { id } = await openstack("image", "create", ...formats, "--public", "--file", file, name);
  return id;
}

const state = async () => (await openstack("baremetal", "node", "show", "metal")).provision_state;

// QEMU's network card has iPXE built in, and never asks for it.
test("Machines with BIOS and with UEFI get iPXE by TFTP", async () => {
  for (const file of ["undionly.kpxe", "snponly.efi"]) {
    const size = await run("curl", [
      "-sS",
      "-m",
      "30",
      "-o",
      "/dev/null",
      "-w",
      "%{size_download}",
      `tftp://${address}/${file}`,
    ]);
    assert.ok(Number(size) > 50_000, file);
  }
});

test("A machine is enrolled, examined from virtual media, and cleaned by PXE", async () => {
  const { hostname } = new URL((await endpoints()).ironic!);
  const info = {
    redfish_address: machine.controller,
    redfish_system_id: `/redfish/v1/Systems/${machine.system}`,
    kernel_append_params: `console=ttyS0 ipa-insecure=1 known-host=${address},${hostname}`,
  };
  const { uuid } = await openstack(
    ...["baremetal", "node", "create", "--name", "metal", "--driver", "redfish"],
    ...Object.entries(info).flatMap(([key, value]) => ["--driver-info", `${key}=${value}`]),
    ...["--property", "capabilities=boot_mode:bios", "--resource-class", "metal"],
    ...["--boot-interface", "redfish-virtual-media", "--inspect-interface", "agent"],
  );
  await baremetal("port", "create", "--node", uuid, machine.mac);
  await baremetal("node", "manage", "--wait", "300", "metal");
  await baremetal("node", "inspect", "--wait", `${patience}`, "metal");
  const { inventory } = JSON.parse(await baremetal("node", "inventory", "save", "metal"));
  assert.equal(inventory.cpu.count, 2);
  assert.equal(inventory.disks[0].size, diskSize);
  await baremetal("node", "set", "--boot-interface", "ipxe", "metal");
  await baremetal("node", "provide", "--wait", `${patience}`, "metal");
  assert.equal(await state(), "available");
});

/** The guest's disk, whose last partition ends with it: of one beyond the machine's disk, Ironic thinks that it is broken. */
async function uploadDisk(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "genestack-bare-metal-"));
  const disk = join(folder, "disk");
  cpSync(await guestImage(), disk);
  // The table of partitions has 16 bytes for each, of which the last four are its sectors.
  const [table, entry] = [446, 16];
  const sectors = Buffer.alloc(4);
  sectors.writeUInt32LE(statSync(disk).size / 512 - 32768);
  const file = openSync(disk, "r+");
  writeSync(file, sectors, 0, 4, table + 2 * entry - 4);
  closeSync(file);
  await createImage("metal", disk);
  rmSync(folder, { recursive: true });
}

test("Nova makes a server of it, which answers", async () => {
  await uploadDisk();
  const nothing = ["VCPU", "MEMORY_MB", "DISK_GB"].flatMap((name) => ["--property", `resources:${name}=0`]);
  const size = ["--ram", "1024", "--disk", "1", "--vcpus", "1"];
  await openstack("flavor", "create", ...size, "--property", "resources:CUSTOM_METAL=1", ...nothing, "metal");
  await eventually("the machine in Placement", 300, async () => {
    const found = await openstack("allocation", "candidate", "list", "--resource", "CUSTOM_METAL=1");
    return found.length > 0;
  });
  const what = ["--image", "metal", "--flavor", "metal", "--network", "baremetal"];
  await openstack("server", "create", ...what, "metal");
  await eventually("the server ACTIVE", patience, async () => {
    const { status, fault } = await openstack("server", "show", "metal");
    if (status === "ERROR") assert.fail(JSON.stringify(fault));
    return status === "ACTIVE";
  });
  const { addresses } = await openstack("server", "show", "metal");
  await eventually(
    "its answer",
    300,
    async () => (await fetch(`http://${addresses.baremetal[0]}/none`)).status === 404,
  );
});

test("It is cleaned for the next one once the server is deleted", async () => {
  await run("openstack", ["server", "delete", "--wait", "metal"], { timeout: patience });
  await eventually("the machine available", patience, async () => (await state()) === "available");
});
