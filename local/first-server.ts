import { join } from "node:path";
import { computeOf } from "../components/openstack/nova/settings";
import { run } from "../lib/run";
import { footprints, specOf } from "../settings/footprints";
import type { Settings } from "../settings/schema";
import { hostClient } from "./client";
import { guestImage } from "./guest-image";
import { virtualises } from "./node-features";

/** Whether the local cluster runs servers that boot: not the rows of the fake driver. */
export const hasServers = (settings: Settings): boolean =>
  settings.services.includes("nova") && computeOf(specOf(settings)).driver === "libvirt";

/** How this machine runs them, in one line. */
export const howServersRun = (): string =>
  virtualises()
    ? "instances run with KVM"
    : "instances are emulated, which is slow: this machine has no hardware virtualization";

/**
 * Makes what a server needs that the machine itself can reach.
 *
 * @returns the commands that start it and reach it; none where the stack has no network for it, declares its own resources, or it is there
 */
export async function prepareFirstServer(settings: Settings, env: Record<string, string>): Promise<string[]> {
  const { providerNetworks = footprints[settings.footprint].network.providerNetworks } = settings.neutron;
  const [name, network] = Object.entries(providerNetworks).find(([, { address }]) => address) ?? [];
  const { flavors, images, networks } = settings.resources;
  if (flavors ?? images ?? networks) return [];
  if (!hasServers(settings) || !name || !network?.address) return [];
  const subnet = subnetOf(network.address);
  const program = [join(__dirname, "first-server.py"), await guestImage()];
  const args = [...program, name, subnet.cidr, subnet.host(100)];
  const commands = await run(join(await hostClient(), "python"), args, { env });
  return commands.split("\n").filter(Boolean);
}

/** The network of an address such as 172.24.4.1/24, and its addresses by number. */
export function subnetOf(address: string): { cidr: string; host: (number: number) => string } {
  const [own = "", length = ""] = address.split("/");
  const number = own.split(".").reduce((sum, byte) => sum * 256 + Number(byte), 0);
  const size = 2 ** (32 - Number(length));
  const first = Math.floor(number / size) * size;
  const text = (value: number) => [24, 16, 8, 0].map((bits) => Math.floor(value / 2 ** bits) % 256).join(".");
  return { cidr: `${text(first)}/${length}`, host: (index) => text(first + (index % size)) };
}
