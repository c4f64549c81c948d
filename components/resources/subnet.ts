import { parse, parseCIDR } from "ipaddr.js";
import { z } from "zod";
import { isCidr } from "../../lib/cidr";

const isAddress = (text: string): boolean => z.union([z.ipv4(), z.ipv6()]).safeParse(text).success;
const address = z.string().refine(isAddress, { message: "an IP address", abort: true });

type Range = [first: bigint, last: bigint];

/** The leading 1 keeps IPv4 and IPv6 addresses apart. */
const numberOf = (text: string): bigint =>
  BigInt(`0x1${Buffer.from(parse(text).toByteArray()).toString("hex")}`);

export function rangeOf(cidr: string): Range {
  const [network, prefix] = parseCIDR(cidr);
  const size = 1n << BigInt(network.toByteArray().length * 8 - prefix);
  const first = (numberOf(network.toString()) / size) * size;
  return [first, first + size - 1n];
}

export const overlap = (ranges: Range[]): boolean =>
  [...ranges]
    .sort(([one], [other]) => Number(one - other))
    .some(([first], index, sorted) => index > 0 && first <= sorted[index - 1]![1]);

export const subnet = z
  .strictObject({
    cidr: z.string().refine((text) => isCidr(text) && rangeOf(text)[0] === numberOf(text.split("/")[0]!), {
      message: "a network address with its prefix length, such as 203.0.113.0/24",
      abort: true,
    }),
    gateway: z
      .string()
      .refine((text) => text === "none" || isAddress(text), {
        message: "an IP address, or none",
        abort: true,
      })
      .optional(),
    allocationPools: z
      .array(z.strictObject({ start: address, end: address }))
      .min(1, "at least one range")
      .optional(),
    dhcp: z.boolean().default(true),
    dnsServers: z.array(address).max(5, "at most five addresses").default([]),
  })
  .superRefine(({ cidr, gateway, allocationPools = [] }, context) => {
    const refuse = (key: string, message: string): void =>
      context.addIssue({ code: "custom", path: [key], message });
    const [first, last] = rangeOf(cidr);
    const isHost = (host: bigint): boolean =>
      host > first && (host < last || (host === last && cidr.includes(":")));
    const gateways = gateway === "none" ? [] : [gateway === undefined ? first + 1n : numberOf(gateway)];
    const pools = allocationPools.map(({ start, end }): Range => [numberOf(start), numberOf(end)]);
    if (!gateways.every(isHost)) refuse("gateway", `a host address in ${cidr}`);
    if (!pools.every(([start, end]) => isHost(start) && isHost(end) && start <= end))
      refuse("allocationPools", `ascending ranges of host addresses in ${cidr}`);
    else if (overlap([...pools, ...gateways.map((host): Range => [host, host])]))
      refuse("allocationPools", "ranges that neither overlap nor contain the gateway");
  });
