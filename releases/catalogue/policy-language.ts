/** One condition of a policy, such as `role:admin`. `!` (nobody) and `@` (everybody) are kinds without a match. */
export interface PolicyCheck {
  kind: string;
  match: string;
}

/** `wrong` says why oslo.policy would not understand it. */
export type ParsedPolicy = { checks: PolicyCheck[]; wrong?: undefined } | { wrong: string };

/**
 * Takes a policy apart as oslo.policy does (oslo_policy/_parser.py): checks with `and`, `or`, `not` and parentheses. What it
 * does not understand refuses everybody there, and only the service's log says so.
 */
export function parsePolicy(text: string): ParsedPolicy {
  const checks: PolicyCheck[] = [];
  let depth = 0;
  /** Whether a check, or several in parentheses, has just ended. */
  let complete = text === "";
  for (const word of wordsOf(text)) {
    const joins = /^(and|or)$/i.test(word);
    if (complete) {
      if (word === ")" && depth === 0) return { wrong: 'a ")" has no matching "("' };
      if (word !== ")" && !joins) return { wrong: `"and" or "or" is missing before "${word}"` };
      if (word === ")") depth -= 1;
      complete = !joins;
    } else if (word === ")" || joins) return { wrong: `a check is missing before "${word}"` };
    else if (word === "(") depth += 1;
    else if (!/^not$/i.test(word)) {
      const check = parseCheck(word);
      if (typeof check === "string") return { wrong: check };
      checks.push(check);
      complete = true;
    }
  }
  if (!complete) return { wrong: "a check is missing at its end" };
  return depth > 0 ? { wrong: 'a "(" has no matching ")"' } : { checks };
}

/** Parentheses are words of their own at the ends of others only: `%(project_id)s` has its own. */
export function wordsOf(text: string): string[] {
  return text.split(/\s+/).flatMap((part) => {
    const [, open, word, close] = /^(\(*)(.*?)(\)*)$/.exec(part)!;
    return [...open!, ...(word ? [word] : []), ...close!];
  });
}

function parseCheck(word: string): PolicyCheck | string {
  if (word === "!" || word === "@") return { kind: word, match: "" };
  const [, kind, match] = /^([^:]+):(.+)$/.exec(word) ?? [];
  if (!kind || !match || /^(['"]).*\1$/.test(word))
    return `"${word}" is not a valid check such as role:admin`;
  // Python puts attributes of what is asked for in their place, and fails at any other percent sign.
  if (kind !== "rule" && match.replaceAll(/%%|%\([^()]+\)s/g, "").includes("%"))
    return `"${word}" has a "%" that does not begin a name such as %(project_id)s`;
  return { kind, match };
}
