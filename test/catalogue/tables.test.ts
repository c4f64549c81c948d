import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { tablesOf } from "../../releases/tables";

/** The packages of services with tables, in one environment. */
const packages = {
  ...{ barbican: "barbican", cinder: "cinder", glance: "glance", heat: "heat", keystone: "keystone" },
  ...{ neutron: "neutron", nova: "nova", placement: "placement" },
};

const program = `
import json, pathlib, sys, sysconfig
site = pathlib.Path(sysconfig.get_path("purelib"))
def migrations(package):
    files = (site / package).rglob("versions/**/*.py")
    return sorted(file.name for file in files if "tests" not in file.parts)
print(json.dumps({package: migrations(package) for package in sys.argv[1:]}))`;

const migrationsAt = async (release: string): Promise<Record<string, string[]>> =>
  JSON.parse(await run(await pythonOf(release), ["-c", program, ...Object.values(packages)]));

test("A service has the tables of an earlier release where no migration lies between them", async () => {
  const [before, after] = [await migrationsAt("2024.1"), await migrationsAt("2025.1")];
  for (const [service, name] of Object.entries(packages)) {
    assert.notDeepEqual(before[name], [], `no migrations of ${service}`);
    const isSame = JSON.stringify(before[name]) === JSON.stringify(after[name]);
    assert.equal(tablesOf(service, "2025.1") === "2024.1", isSame, service);
  }
});
