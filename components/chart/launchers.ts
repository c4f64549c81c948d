import { describe, type KubeObject } from "./object";
import type { Warn } from "./patch";
import { mapContainers } from "./pod-fields";

/** Words in a container's command that run the program after them, such as `["nice", "-n", "5"]`. */
export type Launcher = string[];

/** A command in which `words` stood at index `at`. */
interface Hidden {
  command: string[];
  words: string[];
  at: number;
}

/**
 * Applies `patch` to the objects without their launchers, so that adding a launcher shifts no index in a JSON patch. It is
 * then put back, unless the patch changed the program or what precedes it. A patch that replaces a whole command keeps it too.
 */
export function withLaunchersHidden(
  objects: KubeObject[],
  launchers: Launcher[],
  patch: (objects: KubeObject[]) => KubeObject[],
  warn?: Warn,
): KubeObject[] {
  const hiddenIn = new Map<string, Hidden>();
  const bare = mapCommands(objects, (command, container) => {
    const hidden = hide(command, launchers);
    if (hidden) hiddenIn.set(container, hidden);
    return hidden?.command ?? command;
  });
  return mapCommands(patch(bare), (command, container) => {
    const hidden = hiddenIn.get(container);
    if (!hidden) return command;
    const restored = restore(command, hidden);
    if (!hidden.words.every((word) => restored.includes(word)))
      warn?.(
        `a patch changes how ${container} starts its program, which then runs without \`${hidden.words.join(" ")}\`\n` +
          "  fix: put those words before the program in your patch",
      );
    return restored;
  });
}

const hasAt = (command: string[], at: number, words: string[]): boolean =>
  words.every((word, index) => command[at + index] === word);

/** Removes the first launcher, and those that it launches. */
function hide(command: string[], launchers: Launcher[]): Hidden | undefined {
  const launcherAt = (index: number) => launchers.find((launcher) => hasAt(command, index, launcher));
  const at = command.findIndex((_, index) => launcherAt(index));
  if (at < 0) return undefined;
  const words: string[] = [];
  for (let next = launcherAt(at); next; next = launcherAt(at + words.length)) words.push(...next);
  return { command: [...command.slice(0, at), ...command.slice(at + words.length)], words, at };
}

function restore(patched: string[], { command, words, at }: Hidden): string[] {
  if (!hasAt(patched, 0, command.slice(0, at + 1))) return patched;
  return [...patched.slice(0, at), ...words, ...patched.slice(at)];
}

function mapCommands(
  objects: KubeObject[],
  change: (command: string[], container: string) => string[],
): KubeObject[] {
  return objects.map((object) =>
    mapContainers(object, (container) => {
      if (!Array.isArray(container?.command)) return container;
      const id = `container ${container.name as string} of ${describe(object)}`;
      return { ...container, command: change(container.command as string[], id) };
    }),
  );
}
