// @needs empty-cluster
// @timeout 7200
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { run } from "../../lib/run";
import { servicesOverlay } from "../../local/services-overlay";
import { up } from "../../local/up";
import { versions } from "../../releases/versions";
import { serviceNames } from "../../settings/schema";
import { apiAs } from "../support/api";
import { openstack } from "../support/cloud";
import { untilStatus } from "../support/instances";
import { testFiles } from "../support/nested-tests";
import { skipCheckpoints } from "../support/operator";

/* The upgrade of all services in one update per step, with records that upstream's upgrade checks stumble over. */

skipCheckpoints();

// 9-upgrade.test.ts covers Skyline, whose images take long to build.
const upgraded = serviceNames.filter((name) => name !== "skyline");
let node: string;

async function deploy(settings: object = {}): Promise<void> {
  const overlay = servicesOverlay(serviceNames, {
    "genestack:release": "",
    "genestack:skyline": { release: versions.skyline },
    ...settings,
  });
  Object.assign(process.env, await up({ stack: "aio", cluster: "local", overlay }));
}

before(async () => {
  await deploy();
  node = (await openstack("baremetal", "node", "create", "--driver", "fake-hardware")).uuid;
  const api = await apiAs();
  const { volume_type: type } = await api("block-storage", "POST /types", {
    volume_type: { name: "unschedulable", extra_specs: { volume_backend_name: "missing" } },
  });
  const { volume } = await api("block-storage", "POST /volumes", {
    volume: { size: 1, volume_type: type.id },
  });
  await untilStatus(api, "block-storage", `/volumes/${volume.id}`, "error");
});

for (const release of ["2025.1", "2026.1"]) {
  test(`A cloud with a bare metal node and a failed volume is upgraded to ${release}`, async () => {
    await deploy({ "genestack:release": release });

    const components = JSON.parse(await run("genestack", ["versions", "--stack=aio", "--json"]));
    assert.equal(components.filter((one) => one.release === release).length, upgraded.length);
    assert.equal((await openstack("baremetal", "node", "show", node)).driver, "fake-hardware");
  });

  testFiles(["services/all"], `on ${release}`);
}
