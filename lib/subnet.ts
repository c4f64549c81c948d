import { z } from "zod";

const numberOf = (address: string): number =>
  address.split(".").reduce((sum, byte) => sum * 256 + Number(byte), 0);

/** The first address of a subnet as a number, and how many it has. */
function rangeOf(subnet: string): { first: number; size: number } {
  const [address = "", length] = subnet.split("/");
  return { first: numberOf(address), size: 2 ** (32 - Number(length)) };
}

/** An IPv4 subnet whose prefix has at most so many bits. */
export const subnet = (longest: number) =>
  z.string().refine((text) => {
    const { first, size } = rangeOf(text);
    return z.cidrv4().safeParse(text).success && first % size === 0 && size >= 2 ** (32 - longest);
  }, `an IPv4 network address with a prefix of /${longest} or shorter, such as 10.1.0.0/20`);

/** The address at a place in a subnet; negative places count from its end. */
export function addressAt(subnet: string, place: number): string {
  const { first, size } = rangeOf(subnet);
  const number = first + (place < 0 ? size + place : place);
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join(".");
}

/** The place of an address in a subnet; undefined where no host of the subnet can have it. */
export function placeIn(subnet: string, address: string): number | undefined {
  const { first, size } = rangeOf(subnet);
  const place = numberOf(address) - first;
  return place > 0 && place < size - 1 ? place : undefined;
}
