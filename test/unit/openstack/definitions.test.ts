import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { before, test } from "node:test";
import type { Services } from "../../../components/install/services";
import { programText, withImports } from "../../../components/service/program";
import { scriptFiles, scriptPath } from "../../../components/service/script-files";
import { project } from "../../../lib/paths";
import { apiPorts } from "../../../releases/services";
import { versions } from "../../../releases/versions";
import { serviceNames } from "../../../settings/schema";
import { keySecrets, services } from "../../../settings/services";
import type { Recording } from "../infrastructure/record";
import { recordServices, spec } from "./all-services";

let installed: Services;
let recording: Recording;

before(async () => {
  ({ installed, recording } = await recordServices());
});

const duplicatesIn = (items: unknown[]) => items.filter((item, index) => items.indexOf(item) !== index);

test("The list, the version table and the folders have the same services", () => {
  const folders = readdirSync(join(project, "components/openstack"), { recursive: true, encoding: "utf8" })
    .filter((path) => basename(path) === "definition.ts")
    .map((path) => dirname(path));
  assert.deepEqual([...serviceNames].sort(), folders.sort());
  assert.deepEqual([...serviceNames].sort(), Object.keys(versions).sort());
});

test("Each service follows those that it requires", () => {
  for (const [index, { name, requires }] of services.entries())
    for (const required of requires)
      assert.ok(serviceNames.slice(0, index).includes(required), `${name}: ${required}`);
});

test("Ports, NodePorts, hostnames and service types are unique", () => {
  const endpoints = services.flatMap(({ endpoints }) => Object.values(endpoints));
  for (const key of ["port", "nodePort", "host"] as const)
    assert.deepEqual(duplicatesIn(endpoints.map((endpoint) => endpoint[key])), [], key);
  assert.deepEqual(
    duplicatesIn(endpoints.flatMap(({ type, aliases = [] }) => (type ? [type, ...aliases] : []))),
    [],
  );
  for (const { nodePort } of endpoints) assert.ok(nodePort >= 30000 && nodePort <= 32767, `${nodePort}`);
});

test("The table of ports has every service in the service catalog", () => {
  const inCatalog = Object.entries(installed).filter(
    ([, { endpoints }]) => Object.keys(endpoints).length > 0,
  );
  assert.deepEqual(
    Object.fromEntries(inCatalog.map(([name, { internalUrl }]) => [name, internalUrl])),
    Object.fromEntries(
      Object.entries(apiPorts).map(([name, port]) => [name, `http://${name}-api.openstack.svc:${port}`]),
    ),
  );
});

test("Each Secret that a Job fills is either backed up or marked disposable", () => {
  const filled = recording.registrations
    .filter(({ inputs, ignored }) => inputs.kind === "Secret" && ignored.includes("data"))
    .map(({ inputs }) => inputs.metadata.name);
  const disposable = services.flatMap(({ backup }) => backup?.disposable ?? []);
  assert.deepEqual(filled.sort(), [...keySecrets(spec), ...disposable].sort());
});

test("Scripts have unique names, and import only their own folder's and the shared ones", () => {
  const names = scriptFiles.map((file) => basename(file));
  assert.deepEqual(duplicatesIn(names), []);
  const shared = join(project, "components/service/scripts");
  for (const name of names)
    for (const module of withImports([name]))
      assert.ok(
        [shared, dirname(scriptPath(name))].includes(dirname(scriptPath(module))),
        `${name}: ${module}`,
      );
  assert.throws(() => programText("missing.py"), /no scripts folder .* has missing\.py/);
});
