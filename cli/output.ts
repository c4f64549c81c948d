import { duration } from "../lib/progress";
import { alignedTable } from "../lib/table";
import { exitCodes, type JsonOption } from "./command";

/* Results go to stdout; progress, warnings and errors go to stderr. */

const styles = { bold: 1, red: 31, green: 32 };

/** Styles text if the stream is a terminal with color. `hasColors` honors NO_COLOR and TERM=dumb. */
export const paint = (
  style: keyof typeof styles,
  text: string,
  stream: NodeJS.WriteStream = process.stdout,
): string => (stream.isTTY && stream.hasColors() ? `\x1b[${styles[style]}m${text}\x1b[0m` : text);

export function printJson(value: unknown): void {
  console.log(JSON.stringify(value, undefined, 2));
}

/** Left-aligned columns under a header. */
export const table = (header: string[], rows: string[][]): string =>
  alignedTable(header, rows, header.length).replace(/^.*/, (line) => paint("bold", line));

/** Milliseconds until the first progress line, and between later ones. */
const progressDelay = { first: 2000, later: 30_000 };

/** Says on stderr what is going on, unless the work is quick. */
export async function withProgress<T>(title: string, work: () => Promise<T>): Promise<T> {
  const start = Date.now();
  const first = setTimeout(() => console.error(`${title}...`), progressDelay.first);
  const later = setInterval(() => console.error(`${title}... ${duration(start)}`), progressDelay.later);
  try {
    return await work();
  } finally {
    clearTimeout(first);
    clearInterval(later);
  }
}

/**
 * Runs a command that describes its steps. With --json, these go to stderr, and its result to stdout.
 *
 * @param work returns nothing if the user declined
 */
export async function withResult(
  { json }: JsonOption,
  work: () => Promise<object | undefined>,
): Promise<number> {
  const result = await (json ? withLogOnStderr(work) : work());
  if (!result) return exitCodes.failure.code;
  if (json) printJson(result);
  return exitCodes.success.code;
}

/** For the steps of `make up`, which report their progress on stdout. */
export async function withLogOnStderr<T>(work: () => Promise<T>): Promise<T> {
  const { log } = console;
  console.log = (...texts) => console.error(...texts);
  try {
    return await work();
  } finally {
    console.log = log;
  }
}
