import { UserError } from "../../lib/error";

/** CPU and memory of a container, as Kubernetes quantities ("500m", "2Gi"). */
export interface Resources {
  requests?: { cpu?: string; memory?: string };
  limits?: { cpu?: string; memory?: string };
}

/** A volume of a stateful server. */
export interface Storage {
  /** Kubernetes quantity of bytes, such as "20Gi". May grow later where the StorageClass allows it, never shrink. */
  size: string;
  /** StorageClass; the cluster's default where not given. Cannot be changed later. */
  storageClass?: string;
}

const mebi: Record<string, number> = { Mi: 1, Gi: 1024, Ti: 1024 * 1024 };

/** A Kubernetes quantity of bytes in MiB, rounded down. */
export function mebibytes(quantity: string): number {
  const [, number, unit] = /^([0-9]+(?:\.[0-9]+)?)(Mi|Gi|Ti)$/.exec(quantity) ?? [];
  if (!number || !unit)
    throw new UserError(`"${quantity}" is not a valid size`, {
      remedy: "write it in Mi, Gi or Ti, such as 512Mi or 20Gi",
    });
  return Math.floor(Number(number) * mebi[unit]!);
}

const units: Record<string, number> = {
  "": 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
};

/** Bytes of a Kubernetes quantity in any unit; NaN, which is neither less nor more than another, where it is none. */
export function bytesOf(quantity: unknown): number {
  const [, number, unit = ""] = /^([0-9.]+)([a-zA-Z]*)$/.exec(String(quantity)) ?? [];
  return Number(number) * (units[unit] ?? NaN);
}

/** Cores of a Kubernetes CPU quantity. NaN if there is none. */
export const coresOf = (quantity = ""): number => parseFloat(quantity) / (quantity.endsWith("m") ? 1000 : 1);

/** Raises a default memory limit to the request, because Kubernetes rejects a lower one. */
export function withMemoryLimit(
  requests: { cpu: string; memory: string },
  limit: string,
): Required<Resources> {
  return {
    requests,
    limits: { memory: bytesOf(requests.memory) > bytesOf(limit) ? requests.memory : limit },
  };
}

/** The memory that a container may use, in MiB. */
export function memoryOf(resources: Resources): number {
  return mebibytes(resources.limits?.memory ?? resources.requests?.memory ?? "1Gi");
}

/** Resources with the defaults for what they leave out. A memory limit follows from the request. */
export function withDefaults(
  resources: Resources | undefined,
  defaults: { cpu: string; memory: string },
): Resources {
  const memory = resources?.limits?.memory ?? resources?.requests?.memory ?? defaults.memory;
  return {
    requests: { cpu: defaults.cpu, memory, ...resources?.requests },
    limits: { memory, ...resources?.limits },
  };
}

/** The parts of an image reference, as charts ask for them. */
export function splitImage(reference: string): { repository: string; tag: string; digest?: string } {
  const [name = "", digest] = reference.split("@");
  const colon = name.lastIndexOf(":");
  const tagged = colon > name.lastIndexOf("/");
  return {
    repository: tagged ? name.slice(0, colon) : name,
    tag: tagged ? name.slice(colon + 1) : "",
    ...(digest ? { digest } : {}),
  };
}

/** For a chart that joins repository and tag with a colon. The digest is part of the tag, so that pods get both. */
export function imageValues(reference: string): { repository: string; tag: string; digest?: string } {
  const parts = splitImage(reference);
  const { repository, tag, digest } = parts;
  return tag && digest ? { repository, tag: `${tag}@${digest}` } : parts;
}
