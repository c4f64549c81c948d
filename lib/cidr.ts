import { z } from "zod";

/** Whether a text is an IPv4 or IPv6 CIDR. */
export const isCidr = (text: string): boolean =>
  [z.cidrv4(), z.cidrv6()].some((type) => type.safeParse(text).success);
