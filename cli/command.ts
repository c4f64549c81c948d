import { UserError } from "../lib/error";

/** Wrong arguments or options. */
export class UsageError extends UserError {}

/** The user pressed Ctrl-C. */
export class Interrupted extends UserError {}

export const exitCodes = {
  success: { code: 0, meaning: "Success" },
  failure: { code: 1, meaning: "The command failed, a check found problems, or you declined a prompt" },
  usage: { code: 2, meaning: "Invalid arguments or options, or a prompt without a terminal" },
  changes: { code: 3, meaning: "`genestack plan --exit-code` found changes" },
  interrupted: { code: 130, meaning: "Interrupted" },
} as const;

export interface StackOption {
  stack?: string;
}

export interface JsonOption {
  json?: boolean;
}

export function parseTimeout(text: string): number {
  if (/^[1-9]\d{0,3}$/.test(text)) return Number(text);
  throw new UsageError(`--timeout is "${text}"`, { remedy: "pass a number of seconds from 1 to 9999" });
}
