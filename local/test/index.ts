import { allFiles, type TestFile } from "./files";
import { currentCommit, readResults } from "./results";
import { runFiles } from "./run";
import { byUrgency, firstSlot, partOf } from "./schedule";
import { matching, ofLevels } from "./select";
import { periodicFiles, scenarioFiles, standardFiles } from "./tiers";

/** Each field narrows the choice. */
export interface Selection {
  scenario?: string;
  levels?: string[];
  patterns?: string[];
}

/** `make test`: the selected files, or the standard set if nothing is selected. */
export const test = (selection: Selection, minutes?: number): Promise<void> =>
  runFiles(selected(selection), minutes);

function selected({ scenario, levels = [], patterns = [] }: Selection): TestFile[] {
  if (!scenario && levels.length === 0 && patterns.length === 0) return standardFiles(allFiles());
  let files = scenario ? scenarioFiles(allFiles(), scenario) : allFiles();
  if (levels.length > 0) files = ofLevels(files, levels);
  return patterns.length > 0 ? matching(files, patterns) : files;
}

/** `make test-periodic`: the most urgent slot of the periodic files, or one part of them. */
export function testPeriodic(part?: string, minutes?: number): Promise<void> {
  const [files, results] = [periodicFiles(allFiles()), readResults()];
  const chosen = part ? partOf(files, part, results) : firstSlot(byUrgency(files, results), results);
  return runFiles(chosen, minutes);
}

/** `make test-all`: every file that has not passed on this commit, the most urgent first. */
export async function testAll(part = "1/1", minutes?: number): Promise<void> {
  const [results, commit] = [readResults(), await currentCommit()];
  const files = partOf(allFiles(), part, results);
  const remaining = files.filter(({ name }) => {
    const last = results.get(name);
    return commit.endsWith("+") || !last?.passed || last.commit !== commit;
  });
  console.log(`${files.length - remaining.length} of ${files.length} files have passed on this commit.`);
  await runFiles(byUrgency(remaining, results), minutes);
}
