import { isObject, type Json } from "./json";
import { applyJsonPatch, type JsonPatchOperation, read } from "./json-patch";

/** Lists whose items move with settings and versions. Not `containers`: the main container is always first. */
const movableItem = /\/(command|args|env|volumes|volumeMounts|initContainers|egress)\/\d+(?=\/|$)/g;

/** Inserting an item before another one does not depend on which that is, except among arguments. */
const isInsertion = ({ op, path }: JsonPatchOperation, item: string): boolean =>
  op !== "remove" && op !== "replace" && path === item && !/\/(command|args)\/\d+$/.test(item);

const isWithin = (pointer: string, parent: string): boolean => `${pointer}/`.startsWith(`${parent}/`);

/**
 * A warning for each list item that a valid JSON patch addresses by index without testing it first. Once the list
 * changes, such a patch still applies, but to another item.
 */
export function fragileIndexes(document: Json, operations: JsonPatchOperation[]): string[] {
  const warnings: string[] = [];
  let tested: string[] = [];
  let current = document;
  for (const [index, operation] of operations.entries()) {
    if (operation.op === "test") tested.push(operation.path);
    for (const item of itemsOf(operation)) {
      if (tested.some((path) => isWithin(path, item) || isWithin(item, path))) continue;
      const guard = guardFor(current, item);
      if (!guard) continue;
      tested.push(guard.path);
      warnings.push(
        `operation ${index + 1} addresses ${JSON.stringify(guard.value)} by an index, which can shift with settings and ` +
          `versions. If that is the intended item, add this operation before it: ${JSON.stringify(guard)}`,
      );
    }
    if (operation.op === "remove") tested = tested.filter((path) => !isWithin(path, operation.path));
    current = applyJsonPatch(current, [operation]);
  }
  return warnings;
}

/** Pointers to the movable items that an operation depends on. */
function itemsOf(operation: JsonPatchOperation): string[] {
  const pointers = "from" in operation ? [operation.from, operation.path] : [operation.path];
  return pointers
    .flatMap((path) => [...path.matchAll(movableItem)].map((match) => path.slice(0, match.index) + match[0]))
    .filter((item) => !isInsertion(operation, item));
}

/** The `test` operation that identifies an item. None past the end of a list, where `add` appends. */
function guardFor(document: Json, path: string): { op: "test"; path: string; value: Json } | undefined {
  let item: Json;
  try {
    item = read(document, path);
  } catch {
    return undefined;
  }
  return isObject(item) && item.name !== undefined
    ? { op: "test", path: `${path}/name`, value: item.name }
    : { op: "test", path, value: item };
}
