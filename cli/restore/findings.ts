import type { Restore } from "../../components/backup/restore";
import { messageOf } from "../../lib/error";
import type { CronJob } from "../../lib/kube/objects";
import { entriesIn, runRequest } from "../jobs";
import { withProgress } from "../output";

const headings = {
  unverified: "Not verified",
  kept: "Kept as it is now",
  revived: "Revived",
  frozen: "Frozen",
  reopened: "Reopened",
};

/** What the safeguards of a restore have done to one kind of record; see components/backup/scripts/findings.sh. */
export interface Finding {
  outcome: keyof typeof headings;
  kind: string;
  count: number;
  /** The first 1,000. */
  items: { id: string; name: string | null }[];
}

/** The findings that a restore would have. Changes nothing. */
export async function review(template: CronJob, restore: Restore): Promise<Finding[]> {
  const log = await withProgress("Comparing the backup with the current data", () =>
    runRequest(template, { action: "review", restore }),
  );
  return entriesIn(log);
}

/** For a confirmation. A failure only warns: the comparison needs disk space that the restore does not. */
export async function printReview(template: CronJob | undefined, restore: Restore): Promise<void> {
  if (!template || restore.asIs) return;
  try {
    const findings = await review(template, restore);
    if (findings.length === 0) return console.log("No access or attachment has changed since the backup.");
    console.log(
      `${textOfFindings(findings)}\nTo list them all, run \`genestack restore ${restore.point} --dry-run\`.`,
    );
  } catch (error) {
    console.error(`warning: cannot tell what the restore will keep, freeze or reopen: ${messageOf(error)}`);
  }
}

/** How many items of a kind a summary names. What is reopened takes effect at once, so all of that is named. */
const summarized = { unverified: Infinity, kept: 0, revived: 0, frozen: 10, reopened: Infinity };

/** Counts under a heading for each outcome, with the items of a summary, or with all. */
export function textOfFindings(findings: Finding[], { all = false } = {}): string {
  const sections = Object.entries(headings).flatMap(([outcome, heading]) => {
    const lines = findings.filter((one) => one.outcome === outcome).flatMap((one) => linesOf(one, all));
    return lines.length > 0 ? [`${heading}:`, ...lines] : [];
  });
  return sections.join("\n");
}

function linesOf({ outcome, kind, count, items }: Finding, all: boolean): string[] {
  const named = all ? items : items.slice(0, summarized[outcome]);
  // Names are the users' text, which must not control the terminal.
  const lines = named.map(({ id, name }) => `${id} ${name ?? ""}`.replace(/\p{Cc}/gu, "?").trim());
  if (named.length > 0 && named.length < count) lines.push(`and ${count - named.length} more`);
  return [`  ${kind}: ${count}`, ...lines.map((line) => `    ${line}`)];
}
