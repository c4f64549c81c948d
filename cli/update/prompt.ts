import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { Interrupted, UsageError } from "../command";
import type { Target } from "./target";

export function requireTerminal(remedy: string): void {
  if (!process.stdin.isTTY) throw new UsageError("cannot prompt because stdin is not a terminal", { remedy });
}

/** Whether the user answers a question with "yes". */
export async function confirm(question: string, signal?: AbortSignal): Promise<boolean> {
  const answer = await ask(`${question} Type "yes" to continue: `, signal);
  return answer.trim().toLowerCase() === "yes";
}

/** Asks before a command changes a cloud. `verb` starts the prompt: "Restore". */
export const confirmChange = (
  verb: string,
  { stack, context }: Target,
  signal?: AbortSignal,
): Promise<boolean> => confirm(`${verb} stack "${stack}" on cluster "${context}"?`, signal);

/** Reads a line from the terminal. Ctrl-C, Ctrl-D and the signal reject with Interrupted. */
export function ask(question: string, signal?: AbortSignal, { hidden = false } = {}): Promise<string> {
  const output = hidden ? new Writable({ write: (_chunk, _encoding, done) => done() }) : process.stderr;
  const terminal = createInterface({ input: process.stdin, output, terminal: true, signal });
  if (hidden) process.stderr.write(question);
  return new Promise((resolve, reject) => {
    terminal.once("close", () => {
      if (hidden) process.stderr.write("\n");
      reject(new Interrupted("interrupted; nothing was changed"));
    });
    terminal.question(question, (answer) => {
      resolve(answer);
      terminal.close();
    });
  });
}
