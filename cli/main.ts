import { messageOf, UserError } from "../components/error";
import { exitCodes, Interrupted, UsageError } from "./command";
import { createProgram } from "./commands";
import { paint } from "./output";

async function main(args: string[]): Promise<void> {
  try {
    process.exitCode = await createProgram().run(args);
  } catch (thrown) {
    const isBug = thrown instanceof Error && !(thrown instanceof UserError);
    console.error(`${paint("red", "error:", process.stderr)} ${isBug ? thrown.stack : messageOf(thrown)}`);
    const outcome =
      thrown instanceof Interrupted ? "interrupted" : thrown instanceof UsageError ? "usage" : "failure";
    process.exitCode = exitCodes[outcome].code;
  }
}

// The reader of a pipe may go, as `head` does.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
  if (error.code !== "EPIPE") throw error;
  process.exit();
});
void main(process.argv.slice(2));
