import { attempt, run } from "../../../lib/run";

/* The site's switch and router: a bridge of this machine, with one cable to the node's Open vSwitch and one to QEMU. */

const bridge = "metal";
export const nodeInterface = "metal-node";
export const machineInterface = "metal-machine";

/** As `genestack:ironic.network` has it. */
export const network = {
  physicalNetwork: "metal",
  subnet: "172.24.5.0/24",
  gateway: "172.24.5.1",
  pool: { start: "172.24.5.10", end: "172.24.5.99" },
};

export async function createSwitch(): Promise<void> {
  await removeSwitch();
  const commands = [
    `link add ${bridge} up type bridge`,
    `address add ${network.gateway}/24 dev ${bridge}`,
    `link add ${nodeInterface} up type veth peer name metal-uplink`,
    `link set metal-uplink master ${bridge} up`,
    `tuntap add ${machineInterface} mode tap`,
    `link set ${machineInterface} master ${bridge} up`,
  ];
  await run("ip", ["-batch", "-"], { input: commands.join("\n") });
}

export async function removeSwitch(): Promise<void> {
  for (const name of [machineInterface, nodeInterface, bridge]) await attempt("ip", ["link", "delete", name]);
}
