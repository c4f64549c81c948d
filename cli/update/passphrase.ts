import { readFileSync } from "node:fs";
import { UserError } from "../../lib/error";
import { run } from "../../lib/run";
import { parseStackFile } from "../../settings/yaml";
import { stackFolder } from "../stack";
import { ask, requireTerminal } from "./prompt";
import type { Target } from "./target";

/** Asks once for the stack's passphrase, if Pulumi needs one, and returns it as environment for Pulumi. */
export async function passphraseEnvironment(
  target: Target,
  signal: AbortSignal,
): Promise<Record<string, string>> {
  const { PULUMI_CONFIG_PASSPHRASE, PULUMI_CONFIG_PASSPHRASE_FILE } = process.env;
  if (PULUMI_CONFIG_PASSPHRASE !== undefined || PULUMI_CONFIG_PASSPHRASE_FILE) return {};
  const needed = await neededPassphrase(target);
  if (needed === undefined) return {};
  requireTerminal("set PULUMI_CONFIG_PASSPHRASE or PULUMI_CONFIG_PASSPHRASE_FILE");
  const passphrase = await ask(`Passphrase of stack "${target.stack}": `, signal, { hidden: true });
  if (needed === "new" && passphrase !== (await ask("Repeat it: ", signal, { hidden: true })))
    throw new UserError("the passphrases do not match", { remedy: "run the command again" });
  return { PULUMI_CONFIG_PASSPHRASE: passphrase };
}

async function neededPassphrase({ file, state }: Target): Promise<"existing" | "new" | undefined> {
  const { encryptionsalt, secretsprovider = "passphrase" } = parseStackFile(readFileSync(file, "utf8"));
  if (!["passphrase", "default"].includes(secretsprovider)) return undefined;
  if (encryptionsalt || state?.secretsProvider === "passphrase") return "existing";
  if (state?.secretsProvider !== undefined) return undefined;
  // Pulumi Cloud manages the key itself; file and bucket backends default to a passphrase.
  const whoami = await run("pulumi", ["whoami", "--json", "--non-interactive"], { cwd: stackFolder() });
  return /^https?:/.test((JSON.parse(whoami) as { url: string }).url) ? undefined : "new";
}
