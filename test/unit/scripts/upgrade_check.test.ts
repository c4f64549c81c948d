import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";

const script = `
import sys, upgrade_check
upgrade_check.running_image = lambda _: sys.argv[1] or None
upgrade_check.main("2025.1", "nova:2025.1", "nova-api", "sh", "-c", sys.argv[2])
`;

const check = (running: string, status: number, text = "Result: Warning") =>
  python(["-c", script, running, `echo ${text}; exit ${status}`], { PYTHONPATH: programs });

test("A failed check stops an upgrade, and a warning does not", { skip }, async () => {
  for (const running of ["nova:2024.1-jammy", "nova:patched"])
    for (const status of [0, 1, 2, 255]) {
      const { code, stdout, stderr } = await check(running, status);
      assert.equal(stdout, "Result: Warning\n");
      assert.equal(code, status > 1 ? 1 : 0);
      assert.equal(/not ready for 2025\.1.*fix: /.test(stderr), status > 1);
    }
});

test("An obsolete check may fail, but no other with it", { skip }, async () => {
  const exitCode = async (...failed: string[]) => {
    const table = failed.map((name) => `| Check: ${name}   |\n| Result: Failure |\n`).join("");
    const env = { PYTHONPATH: programs, OBSOLETE_CHECK: "Service UUIDs" };
    return (await python(["-c", script, "nova:2024.1", `echo '${table}'; exit 2`], env)).code;
  };
  assert.equal(await exitCode("Service UUIDs"), 0);
  assert.equal(await exitCode("Service UUIDs", "Policy File"), 1);
  assert.equal(await exitCode("Policy File"), 1);
});

test("A check that cannot start is no warning", { skip }, async () => {
  assert.equal((await check("nova:2024.1", 1, "Traceback")).code, 1);
});

test("An installation, another image of the release and a rollback are not checked", { skip }, async () => {
  for (const running of ["", "nova:2025.1", "other:2025.1", "nova:2025.2"])
    assert.equal((await check(running, 2)).code, 0, running);
});
