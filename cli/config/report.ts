import type { Import } from "./import";
import { type Fate, fates, type Judgement } from "./judge";
import type { Subject } from "./known";

const titles: Record<Fate, string> = {
  unknown: "unknown, skipped; if one is valid, set it under unchecked",
  wrong: "with an invalid value, skipped",
  refused: "refused by the preview, skipped",
  secret: "secret, skipped",
  managed: "managed by this project, skipped",
  ours: "equal to this project's default, skipped",
  default: "equal to the service's default, skipped",
  taken: "imported",
};

/** What became of values, for people: what wants attention option by option, the rest by group. */
export function reportText({ known, release }: Subject, { judgements, leftOut }: Import): string {
  const lines = fates.flatMap((fate) => {
    const found = judgements.filter((one) => one.fate === fate);
    if (found.length === 0) return [];
    const title = `${found.length} ${titles[fate]}:`;
    const brief = ["managed", "ours", "default", "taken"].includes(fate);
    return [title, ...(brief ? briefLines(found) : found.map(fullLine)), ""];
  });
  const others = leftOut.length > 0 ? [`not options of the service, skipped: ${leftOut.join(", ")}`] : [];
  const taken = judgements.filter(({ fate }) => fate === "taken").length;
  return [
    ...lines,
    ...others,
    `${known.service} ${release}: ${taken} of ${judgements.length} options imported`,
  ].join("\n");
}

function fullLine({ option, note, ...place }: Judgement): string {
  return `  ${placeText(place)} ${option}${note ? `: ${note}` : ""}`;
}

/** Rules of policies are in no group. */
const placeText = ({ file, group }: Pick<Judgement, "file" | "group">) =>
  group ? `${file} [${group}]` : file;

function briefLines(judgements: Judgement[]): string[] {
  const groups = new Map<string, string[]>();
  for (const { option, note, ...place } of judgements) {
    const key = `${placeText(place)}|${note ?? ""}`;
    groups.set(key, [...(groups.get(key) ?? []), option]);
  }
  return [...groups].map(([key, options]) => {
    const [place, note] = key.split("|") as [string, string];
    return `  ${place} ${options.join(", ")}${note ? `: ${note}` : ""}`;
  });
}
