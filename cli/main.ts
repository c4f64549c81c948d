import { ignoreBrokenPipes } from "../lib/broken-pipe";
import { messageOf, UserError } from "../lib/error";
import { exitCodes, Interrupted, UsageError } from "./command";
import { createProgram } from "./commands";
import type { CliCommand } from "./commands/base";
import { paint } from "./output";

export async function main(program: CliCommand): Promise<void> {
  try {
    process.exitCode = await program.run(process.argv.slice(2));
  } catch (thrown) {
    const isBug = thrown instanceof Error && !(thrown instanceof UserError);
    console.error(`${paint("red", "error:", process.stderr)} ${isBug ? thrown.stack : messageOf(thrown)}`);
    const outcome =
      thrown instanceof Interrupted ? "interrupted" : thrown instanceof UsageError ? "usage" : "failure";
    process.exitCode = exitCodes[outcome].code;
  }
}

ignoreBrokenPipes();
if (require.main === module) void main(createProgram());
