import { IPv4, IPv6 } from "ipaddr.js";
import { z } from "zod";

/** Whether a text is an IPv4 or IPv6 CIDR. */
export const isCidr = (text: string): boolean =>
  [z.cidrv4(), z.cidrv6()].some((type) => type.safeParse(text).success);

/** 10.0.0.5/24 -> 10.0.0.0/24 */
export function withoutHostBits(cidr: string): string {
  const network = (cidr.includes(":") ? IPv6 : IPv4).networkAddressFromCIDR(cidr);
  return `${network.toString()}/${cidr.split("/")[1]}`;
}
