import assert from "node:assert/strict";
import { programs, python } from "./python";

/** Runs Python code that prints JSON, with the programs importable and mocks in place of the named modules. */
export async function withStubs(modules: string[], code: string): Promise<unknown> {
  const prelude = `
import json, sys
from unittest.mock import MagicMock
sys.path.insert(0, ${JSON.stringify(programs)})
for name in ${JSON.stringify(modules)}:
    parts = name.split(".")
    module = sys.modules.setdefault(parts[0], MagicMock())
    for end, part in enumerate(parts[1:], 2):
        module = sys.modules[".".join(parts[:end])] = getattr(module, part)
`;
  const result = await python(["-c", prelude + code]);
  assert.equal(result.code, 0, result.stderr);
  return JSON.parse(result.stdout.trim().split("\n").at(-1)!);
}
