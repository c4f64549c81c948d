import { isDeepStrictEqual } from "node:util";
import { describe, type KubeObject } from "../../components/chart/object";
import { impossibleChanges } from "../../components/infrastructure/changes";
import { definitions } from "../../components/openstack/definitions";
import type { ServiceDefinition } from "../../components/service/definition";
import { type LastingEffect, optionValuesIn, queueArguments } from "../../components/service/lasting";
import { type Change, type Difference, type LastingChange, serviceOf } from "./changes";
import { lastingResourceChangesIn } from "./resources";

/** What a plan says cannot be undone. */
export function lastingChangesOf({ changes, added, removed }: Difference): LastingChange[] {
  const services: Pick<ServiceDefinition, "name" | "lasting">[] = [...definitions];
  return [
    ...changes.flatMap(oneWayChangesIn),
    ...changes.flatMap(lastingResourceChangesIn),
    ...services
      .filter(({ name }) => !added.includes(name) && !removed.includes(name))
      .flatMap(({ name, lasting = [] }) =>
        [...lasting, queueArguments].flatMap((effect) => changesWith(effect, name, changes)),
      ),
  ];
}

/** Changes whose reverse an update would refuse. */
function oneWayChangesIn({ before, after }: Change): LastingChange[] {
  if (!before || !after) return [];
  return impossibleChanges(after, before).map(({ change, why }) => ({
    what: describe(after),
    stays: `a later update ${change}, because ${why}`,
  }));
}

function changesWith(effect: LastingEffect, service: string, changes: Change[]): LastingChange[] {
  const { stays } = effect;
  if ("setting" in effect) {
    const [old, now] = bothSides(changes, effect.partsIn);
    const parts = [...old, ...now].filter((part) => old.has(part) !== now.has(part));
    return parts.length > 0 ? [{ what: `genestack:${effect.setting} (${parts.join(", ")})`, stays }] : [];
  }
  const own = changes.filter(({ before, after = before! }) => serviceOf(after) === service);
  return Object.entries(effect.options).flatMap(([group, options]) =>
    options
      .filter((option) => !isDeepStrictEqual(...bothSides(own, (one) => optionValuesIn(one, group, option))))
      .map((option) => ({ what: `${service} [${group}] ${option}`, stays })),
  );
}

/** What `read` finds before and after the changes. Across all objects, because a value may move between files. */
function bothSides(changes: Change[], read: (object: KubeObject) => string[]): [Set<string>, Set<string>] {
  return [
    new Set(changes.flatMap(({ before }) => (before ? read(before) : []))),
    new Set(changes.flatMap(({ after }) => (after ? read(after) : []))),
  ];
}
