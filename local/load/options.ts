import { parseArgs } from "node:util";
import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";

/** The services that there are clients for, in the order in which load is put on them. */
export const services = [
  "keystone",
  "glance",
  "placement",
  "barbican",
  "neutron",
  "cinder",
  "nova",
  "heat",
  "horizon",
  "skyline",
] as const;

/** What `make load` is told. */
export interface LoadOptions {
  stack: string;
  /** Clients side by side. */
  clients: number;
  /** How long they repeat each operation. */
  seconds: number;
  /** Services to put load on; empty for all that the cloud has. */
  services: string[];
  /** Ports, images and volumes that there are meanwhile, each; 0 for the few that lists have anyway. */
  records: number;
}

/** Variables of `make load` -> least, most and default. Heat lets a project have 512 stacks. */
const numbers = {
  CLIENTS: { least: 1, most: 500, usual: 30 },
  SECONDS: { least: 1, most: 3600, usual: 20 },
  RECORDS: { least: 0, most: 10_000, usual: 0 },
};

/** Services whose lists RECORDS makes longer. */
const withRecords = ["neutron", "glance", "cinder"];

/** Reads the arguments of the command; one that is empty has its default. All mistakes are one error. */
export function loadOptions(args: string[]): LoadOptions {
  const text = { type: "string", default: "" } as const;
  const { values } = parseArgs({
    args,
    options: { stack: text, clients: text, seconds: text, services: text, records: text },
  });
  const mistakes: string[] = [];
  const number = (name: keyof typeof numbers, value: string): number => {
    const { least, most, usual } = numbers[name];
    if (value.trim() === "") return usual;
    if (!/^\s*\d+\s*$/.test(value) || Number(value) < least || Number(value) > most)
      mistakes.push(`${name}=${value} is not a whole number from ${least} to ${most}`);
    return Number(value);
  };
  const chosen = [...new Set(values.services.split(/[\s,]+/).filter(Boolean))];
  for (const name of chosen)
    if (!(services as readonly string[]).includes(name))
      mistakes.push(`SERVICES: cannot generate load for "${name}"${didYouMean(name, services)}`);
  const options = {
    stack: values.stack || "aio",
    clients: number("CLIENTS", values.clients),
    seconds: number("SECONDS", values.seconds),
    services: chosen,
    records: number("RECORDS", values.records),
  };
  if (options.records > 0 && chosen.length > 0 && !chosen.some((name) => withRecords.includes(name)))
    mistakes.push(
      `RECORDS are ports, images and volumes, and SERVICES has none of ${withRecords.join(", ")}`,
    );
  if (mistakes.length > 0)
    throw new UserError(mistakes.join("\n  "), {
      remedy: `make load CLIENTS=30 SECONDS=20 SERVICES="${services.slice(0, 2).join(" ")}"`,
    });
  return options;
}
