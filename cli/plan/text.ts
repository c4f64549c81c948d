import { lastingName } from "../../components/chart/object";
import { firstOf } from "../../lib/kube/objects";
import { paint } from "../output";
import type { CatalogueChange } from "./catalogue";
import type { Change } from "./changes";
import type { Consequences, Migration, OptionChange } from "./consequences";
import type { Drift } from "./drift";
import { resourceText } from "./resources";
import type { Restart } from "./restarts";

/** In this order, the weightiest first; a part without lines is left out. */
export function textOf(stack: string, found: Consequences & { drift?: Drift[] }, markdown = false): string {
  const kept = found.lost.length === 0 ? "; its data is kept" : "";
  const parts: [title: string, lines: string[], color?: "red"][] = [
    [
      "Data to delete",
      found.lost.map((what) => `${what}. To keep it: \`genestack:retainData: true\``),
      "red",
    ],
    [
      "Services to remove",
      found.removed.map((name) => `${name}, including its service catalog entries${kept}`),
      "red",
    ],
    ["Services to add", found.added],
    ["Database migrations, after a backup", found.migrations.map(migration)],
    [
      "Not undone by a rollback or by removing the setting",
      found.irreversible.map(({ what, stays }) => `${what}: ${stays}`),
    ],
    ["Service catalog", found.catalogue.map(catalogueChange)],
    ["Declared resources", found.resources.map(resourceText)],
    ["Restarts", restarts(found.restarts)],
    ["Options", options(found.options)],
    ["Images", found.images.map(({ service, from, to }) => `${service}: ${from} -> ${to}`)],
    ["Sizes", found.sizes.map(({ what, field, from, to }) => `${what}, ${label(field)}: ${from} -> ${to}`)],
    ["Changed encrypted settings, which this plan does not cover", found.encrypted],
  ];
  const shown = parts.filter(([, lines]) => lines.length > 0);
  if (shown.length === 0 && found.objects.length > 0)
    shown.push(["Changes without a restart", found.objects]);
  if (found.drift?.length)
    shown.push(["Changed in the cluster; an update with --refresh reverts it", found.drift.map(drift)]);
  const title = markdown ? `### Plan for stack \`${stack}\`\n\n` : "";
  if (shown.length === 0) return `${title}No changes.`;
  return (
    title +
    shown
      .map(
        ([name, lines, color]) =>
          `${markdown ? `**${name}**` : paint(color ?? "bold", name)}\n${lines.map((line) => `- ${markdown ? escaped(line) : line}`).join("\n")}`,
      )
      .join("\n\n")
  );
}

/** Some values of `--json` keep older names, on which scripts may rely. */
const labels: Record<string, string> = {
  "pods at least": "minimum pods",
  "pods at most": "maximum pods",
  servers: "nodes",
  brokers: "nodes",
  "memory of each": "memory per node",
  "volume of each": "volume per node",
};
const label = (name: string): string => labels[name] ?? name;

/** Values of options are text, whatever they would mean in Markdown. The project's own commands stay code. */
const escaped = (line: string): string =>
  line.replaceAll(/`genestack[\w: ]*`|[\\`*_<[&~$]|\n/g, (found) =>
    found.length > 1 ? found : `&#${found.charCodeAt(0)};`,
  );

/** A comment on GitHub has 65,536 characters at most. */
const mostObjects = 400;

/** The objects that change, one click away. */
export function foldedObjects(changes: Change[]): string {
  if (changes.length === 0) return "";
  const lines = changes.slice(0, mostObjects).map(({ before, after }) => {
    const object = (after ?? before)!;
    return `${before && after ? "!" : after ? "+" : "-"} ${object.kind} ${lastingName(object)}`;
  });
  if (changes.length > mostObjects) lines.push(`and ${changes.length - mostObjects} more`);
  return [
    "\n",
    `<details><summary>Objects: ${changes.length}</summary>\n`,
    "```diff",
    ...lines,
    "```\n",
    "</details>",
  ].join("\n");
}

const drift = ({ object, isDeleted, fields }: Drift): string =>
  `${object}: ${isDeleted ? "deleted" : firstOf(fields)}`;

const migration = ({ service, from, to, open }: Migration): string =>
  `${service}, from ${from} to ${to}. \`genestack rollback\` reverts it ${open ? "and keeps later changes" : "by restoring the backup: later changes would be lost"}`;

const catalogueChange = ({ what, from, to }: CatalogueChange): string =>
  `${what}: ${from} -> ${to}${what === "region" ? "; clients that use the old region will find no endpoints" : ""}`;

/** One line for the workloads of a service that clients notice alike. */
function restarts(all: Restart[]): string[] {
  const lines = all.map(({ service, alone, effect, seconds }) => {
    const alike = all.filter((other) => other.service === service && other.effect === effect);
    const workloads = alike.map(({ workload }) => label(workload)).join(", ");
    const order = alone ? "" : ", one pod at a time";
    const duration = seconds ? ` for up to ${seconds} s` : "";
    return `${service}: ${workloads}${order}; ${effect}${duration}`;
  });
  return [...new Set(lines)];
}

/** More than so many files with the same change are counted. */
const fewFiles = 3;

function options(all: OptionChange[]): string[] {
  const same = new Map<string, OptionChange[]>();
  for (const change of all) {
    const key = JSON.stringify([change.option.split(" ").at(-1), change.from, change.to]);
    same.set(key, [...(same.get(key) ?? []), change]);
  }
  return [...same.values()].flatMap((changes) => {
    const [{ option, from = "unset", to = "unset" }] = changes as [OptionChange];
    if (changes.length <= fewFiles) return changes.map(({ option }) => `${option}: ${from} -> ${to}`);
    return [`${option.split(" ").at(-1)}: ${from} -> ${to}, in ${changes.length} places`];
  });
}
