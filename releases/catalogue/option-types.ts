import type { Option, Variant } from "./model";

/* For options that are written by hand. The argument is the default. */

export const text = (value?: string): Option => ({
  type: "string",
  ...(value === undefined ? {} : { default: value }),
});
export const flag = (value: boolean): Option => ({ type: "boolean", default: value });
export const whole = (value?: number): Option => ({
  type: "integer",
  ...(value === undefined ? {} : { default: value }),
});
export const texts = (value?: string[]): Option => ({
  type: "list",
  items: { type: "string" },
  ...(value === undefined ? {} : { default: value }),
});

/** Options that exist in some releases only. */
export function during(releases: string, options: Record<string, Option>): Record<string, Variant> {
  return Object.fromEntries(Object.entries(options).map(([name, option]) => [name, { releases, ...option }]));
}

/** `['a', 'b']`: in brackets, each item in quotes or not. */
export const bracketed = (items: Option, value: unknown[]): Option => ({
  type: "list",
  items,
  bounds: true,
  default: value,
});
export const quotedText: Option = { type: "string", quotes: true };

/** String options without defaults, by name. */
export const textOptions = (...names: string[]): Record<string, Option> =>
  Object.fromEntries(names.map((name) => [name, text()]));
