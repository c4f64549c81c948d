import { readFileSync, statSync } from "node:fs";
import { messageOf, UserError } from "../lib/error";

/** A file that a person wrote, with whatever editor. */
export interface TextFile {
  /** Without the byte-order mark. */
  text: string;
  /** Whether there was one, which some readers of the file refuse, such as oslo.config. */
  byteOrderMark: boolean;
}

/** Twice what the largest settings take. Parsing it takes about two seconds. */
const maximumMiB = 2;

/** What the first bytes say; without them it is UTF-8. */
const byteOrderMarks = [
  { encoding: "utf-8", bytes: [0xef, 0xbb, 0xbf] },
  { encoding: "utf-16le", bytes: [0xff, 0xfe] },
  { encoding: "utf-16be", bytes: [0xfe, 0xff] },
];

/**
 * Reads UTF-8, or UTF-16 that begins with a byte-order mark, as Windows' editors and shells save it.
 *
 * @throws UserError where the file cannot be read, or its encoding is another one: guessing would change its text
 */
export function readTextFile(path: string): TextFile {
  const content = read(path);
  const mark = byteOrderMarks.find(({ bytes }) => bytes.every((byte, index) => content[index] === byte));
  const text = decode(content, mark?.encoding ?? "utf-8");
  // No text has zero bytes, though UTF-8 may.
  if (text !== undefined && !text.includes("\0")) return { text, byteOrderMark: mark !== undefined };
  throw new UserError(`${path} is not UTF-8 text`, {
    why: mark
      ? `it has a ${mark.encoding.toUpperCase()} byte-order mark, but other content`
      : whatElse(content),
    remedy: "save it as UTF-8",
  });
}

function read(path: string): Buffer {
  try {
    if (statSync(path).size <= maximumMiB * 2 ** 20) return readFileSync(path);
  } catch (error) {
    throw new UserError(`${path} cannot be read`, { why: messageOf(error) });
  }
  throw new UserError(`${path} is larger than ${maximumMiB} MiB`, {
    remedy: "check that it is the right file; see docs/configure/settings.md#size-limits",
  });
}

function decode(content: Buffer, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    return undefined;
  }
}

function whatElse(content: Buffer): string {
  if (content.includes(0))
    return "it contains NUL bytes, like a binary file or UTF-16 without a byte-order mark";
  // A letter such as ü in the form of a code page.
  const lines = content.toString("utf8").split("\n");
  return `line ${lines.findIndex((line) => line.includes("\uFFFD")) + 1} has invalid bytes`;
}
