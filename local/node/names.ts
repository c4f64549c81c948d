import { lookup } from "node:dns/promises";
import { existsSync, writeFileSync } from "node:fs";
import { UserError } from "../../lib/error";
import { textOf } from "../../lib/text";
import { namesFile, network } from "./node";

/*
 * No DNS knows the names of a cloud on the local cluster: they stand in /etc/hosts for this machine, and in a file of
 * CoreDNS's for pods.
 */

const hosts = "/etc/hosts";
const begin = "# The cloud of genestack's local cluster; `make down` removes these lines.";
const ours = new RegExp(`^${begin}\\n(${network.machine.replaceAll(".", "\\.")} .*\\n)*`, "m");

/** Leads names to the local cluster, and no others any more. */
export async function leadNames(names: string[]): Promise<void> {
  const lines = names.map((name) => `${network.machine} ${name}\n`).join("");
  writeFileSync(namesFile, lines);
  writeHosts(withNames(textOf(hosts), lines));
  for (const name of names) {
    const { address } = await lookup(name, 4);
    if (address !== network.machine)
      throw new UserError(`${name} resolves to ${address}, not to the local cluster at ${network.machine}`, {
        why: `another line of ${hosts} has the name`,
        remedy: "remove that line, or set another genestack:domain",
      });
  }
}

/** Removes the names from this machine. */
export const forgetNames = (): void => writeHosts(withNames(textOf(hosts), ""));

/** The names that lead to the local cluster. */
export const localNames = (): string[] =>
  existsSync(namesFile) ? (textOf(namesFile).match(/\S+$/gm) ?? []) : [];

/** The text of a hosts file with these lines as our part of it, which is at its end. */
export function withNames(text: string, lines: string): string {
  const others = text.replace(ours, "");
  if (lines === "") return others;
  return `${others}${others === "" || others.endsWith("\n") ? "" : "\n"}${begin}\n${lines}`;
}

/** Where the machine is a container, the file is mounted, and cannot be replaced by another one. */
function writeHosts(text: string): void {
  if (text !== textOf(hosts)) writeFileSync(hosts, text);
}
