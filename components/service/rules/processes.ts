import { forks } from "../../../releases/services";
import type { ContainerView, ServiceView } from "./cloud-view";
import { isHidden, itemsOf, readingOf, textOf } from "./reading";

/** How many processes a container has, or the option that leaves it to the number of the node's processors. */
export function processesOf(
  service: ServiceView,
  container: ContainerView,
): number | { group: string; option: string } {
  const workers = serverProcesses(container.command);
  if (workers !== undefined) return workers;
  const program = container.command
    .map((word) => word.slice(word.lastIndexOf("/") + 1))
    .find((name) => forks[name]);
  let sum = 0;
  for (const part of program ? forks[program]! : []) {
    if (typeof part === "number") {
      sum += part;
      continue;
    }
    const [group, option] = part;
    const reading = readingOf(service, container, group, option);
    const text = textOf(reading);
    if (text === undefined || isHidden(reading)) return { group, option };
    sum += /^\d+$/.test(text) ? Number(text) : itemsOf(reading).length;
  }
  return Math.max(sum, 1);
}

/** Without --processes it is one. */
function serverProcesses(command: string[]): number | undefined {
  if (!command.some((word) => /(^|\/)(uwsgi|gunicorn)$/.test(word))) return undefined;
  const text = command.join(" ");
  const [, count] = /\s(?:--(?:processes|workers)[= ]|-p ?)(\d+)/.exec(text) ?? [];
  return Number(count ?? 1);
}
