// @needs default-releases
import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { namespace } from "../support/cloud";

/** Delays the initialization of pyScss's scanner, as a busy node does. */
const slowScanner = `
import runpy, time, django
django.setup()
from scss.grammar.expression import SassExpressionScanner as Scanner
Scanner._patterns = (time.sleep(0.1) or pattern for pattern in Scanner._patterns)
`;

function compress(statement: string): Promise<string> {
  const container = ["-n", namespace, "deployment/horizon-dashboard", "-c", "dashboard"];
  const command = ["python", "-c", slowScanner + statement];
  return run("kubectl", ["exec", ...container, "--", ...command], { timeout: 600 });
}

test("Upstream's compress command fails if its threads race to initialize the scanner", () =>
  assert.rejects(compress("django.core.management.call_command('compress')"), /Syntax error/));

test("Horizon's init script compiles the style sheets despite that delay", () =>
  assert.doesNotReject(compress("runpy.run_path('/programs/horizon_compress.py')")));
