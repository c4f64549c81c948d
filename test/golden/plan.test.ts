import assert from "node:assert/strict";
import { before, describe, test } from "node:test";
import { differenceOf, type StackObject } from "../../cli/plan/changes";
import { consequencesOf } from "../../cli/plan/consequences";
import { textOf } from "../../cli/plan/text";
import { blockWith } from "../support/manual";
import { objectsOf, type Overlay, previewSteps } from "../support/preview";

/* What a reviewer is told of a change: from previews of `base` with and without it. */

const services = ["keystone", "glance", "placement"];

async function objects(settings: Overlay): Promise<StackObject[]> {
  const steps = await previewSteps("base", {
    "genestack:release": "",
    "genestack:services": services,
    ...settings,
  });
  return objectsOf(steps).map(({ object }) => ({ object: object as StackObject["object"] }));
}

let today: StackObject[];
before(async () => {
  today = await objects({});
});

const told = async (settings: Overlay): Promise<string> =>
  textOf("base", consequencesOf(differenceOf(today, await objects(settings))));

describe("What a change means", { concurrency: 2 }, () => {
  test("No change is told as none", async () => {
    assert.equal(await told({}), "No changes.");
  });

  test("An option, and who restarts for it", async () => {
    const config = { "placement.conf": { DEFAULT: { debug: true } } };
    assert.equal(
      await told({ "genestack:placement": { config } }),
      `Restarts
- placement: api, one pod at a time; no request fails

Options
- placement.conf [DEFAULT] debug: unset -> true`,
    );
  });

  test("A number of pods", async () => {
    assert.equal(
      await told({ "genestack:glance": { replicas: { min: 3, max: 10 } } }),
      `Sizes
- glance-api, minimum pods: 2 -> 3`,
    );
  });

  test("An upgrade, and the way back", async () => {
    const text = await told({ "genestack:keystone": { release: "2025.1" } });
    assert.match(text, /^Database migrations, after a backup\n- keystone, from 2024\.1 to 2025\.1\. /);
    assert.match(text, /reverts it and keeps later changes/);
    assert.match(text, /^Restarts\n- keystone: api/m);
    assert.match(text, /^Images\n- keystone: \S+:2024\.1\S* -> \S+:2025\.1\S*$/m);
    assert.doesNotMatch(text, /glance|Data to delete/);
  });

  test("An upgrade that leaves out too much is refused, with the step between", async () => {
    await assert.rejects(
      told({ "genestack:keystone": { release: "2025.2" } }),
      /in one step.*upgrade to 2025\.1 first/s,
    );
  });

  test("A service that goes, whose data stays", async () => {
    assert.equal(
      await told({ "genestack:services": ["keystone", "glance"] }),
      `Services to remove
- placement, including its service catalog entries; its data is kept`,
    );
  });

  test("The README shows the plan of its example", async () => {
    const plan = await told({ "genestack:database": { memory: "8Gi" } });
    assert.ok(
      blockWith("README.md", "genestack plan").includes(`genestack plan --stack base\n${plan}\n$ `),
      plan,
    );
  });

  test("A larger volume", async () => {
    assert.equal(
      await told({ "genestack:database": { storage: { size: "80Gi" } } }),
      `Not undone by a rollback or by removing the setting
- MariaDB openstack/database: a later update cannot resize volumes from 80Gi to 50Gi, because Kubernetes can only expand them

Sizes
- database, volume per node: 50Gi -> 80Gi`,
    );
  });

  test("A smaller volume is refused", async () => {
    await assert.rejects(
      told({ "genestack:database": { storage: { size: "20Gi" } } }),
      /cannot resize volumes from 50Gi to 20Gi/,
    );
  });

  test("Another name of the region", async () => {
    assert.equal(
      await told({ "genestack:region": "North" }),
      `Service catalog
- region: RegionOne -> North; clients that use the old region will find no endpoints

Restarts
- glance: api, one pod at a time; no request fails
- placement: api, one pod at a time; no request fails

Options
- glance-api.conf [keystone_authtoken] region_name: RegionOne -> North
- placement.conf [keystone_authtoken] region_name: RegionOne -> North
- glance-api.conf [barbican] barbican_region_name: RegionOne -> North`,
    );
  });

  test("Another domain", async () => {
    assert.equal(
      (await told({ "genestack:domain": "example.net" })).split("\n\n")[0],
      `Service catalog
- glance: https://image.cloud.example.org -> https://image.example.net
- placement: https://placement.cloud.example.org -> https://placement.example.net
- keystone: https://identity.cloud.example.org/v3 -> https://identity.example.net/v3`,
    );
  });

  test("A patch", async () => {
    const patch = {
      spec: { template: { spec: { containers: [{ name: "api", imagePullPolicy: "Always" }] } } },
    };
    assert.equal(
      await told({ "genestack:placement": { patches: [{ target: { kind: "Deployment" }, patch }] } }),
      `Restarts
- placement: api, one pod at a time; no request fails`,
    );
  });
});
