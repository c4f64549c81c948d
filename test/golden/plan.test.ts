import assert from "node:assert/strict";
import { before, describe, test } from "node:test";
import { differenceOf, type StackObject } from "../../cli/plan/changes";
import { consequencesOf } from "../../cli/plan/consequences";
import { textOf } from "../../cli/plan/text";
import { objectsOf, type Overlay, previewSteps } from "../support/preview";

/* What a reviewer is told of a change: from previews of `base` with and without it. */

const services = ["keystone", "glance", "placement"];

async function objects(settings: Overlay): Promise<StackObject[]> {
  const steps = await previewSteps("base", { "genestack:services": services, ...settings });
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
    assert.equal(await told({}), "Nothing changes for the cloud or its users.");
  });

  test("An option, and who restarts for it", async () => {
    const config = { "placement.conf": { DEFAULT: { debug: true } } };
    assert.equal(
      await told({ "genestack:placement": { config } }),
      `Restarts
- placement: api, one pod after the other; no request fails

Options
- placement.conf [DEFAULT] debug: unset -> true`,
    );
  });

  test("A number of pods", async () => {
    assert.equal(
      await told({ "genestack:glance": { replicas: { min: 3, max: 10 } } }),
      `Sizes
- glance-api, pods at least: 2 -> 3`,
    );
  });

  test("An upgrade, and the way back", async () => {
    const text = await told({ "genestack:keystone": { release: "2025.1" } });
    assert.match(
      text,
      /^Databases that migrate, after a restore point\n- keystone, from 2024\.1 to 2025\.1\. /,
    );
    assert.match(text, /takes it back with what was written since/);
    assert.match(text, /^Restarts\n- keystone: api/m);
    assert.match(text, /^Images\n- keystone: \S+:2024\.1\S* -> \S+:2025\.1\S*$/m);
    assert.doesNotMatch(text, /glance|Data that goes/);
  });

  test("An upgrade that leaves out too much is refused, with the step between", async () => {
    await assert.rejects(
      told({ "genestack:keystone": { release: "2025.2" } }),
      /in one step.*run 2025\.1 first/s,
    );
  });

  test("A service that goes, whose data stays", async () => {
    assert.equal(
      await told({ "genestack:services": ["keystone", "glance"] }),
      `Services that go
- placement, which is in no catalogue afterwards; its data stays`,
    );
  });

  test("A larger volume", async () => {
    assert.equal(
      await told({ "genestack:database": { storage: { size: "80Gi" } } }),
      `Sizes
- database, volume of each: 50Gi -> 80Gi`,
    );
  });

  test("A smaller volume is refused", async () => {
    await assert.rejects(
      told({ "genestack:database": { storage: { size: "20Gi" } } }),
      /50Gi cannot become volumes of 20Gi/,
    );
  });

  test("Another name of the region", async () => {
    assert.equal(
      await told({ "genestack:region": "North" }),
      `Catalogue
- region: RegionOne -> North; clients that name the old one find no service

Restarts
- glance: api, one pod after the other; no request fails
- placement: api, one pod after the other; no request fails

Options
- glance-api.conf [keystone_authtoken] region_name: RegionOne -> North
- placement.conf [keystone_authtoken] region_name: RegionOne -> North
- glance-api.conf [barbican] barbican_region_name: RegionOne -> North`,
    );
  });

  test("Another domain", async () => {
    assert.equal(
      (await told({ "genestack:domain": "example.net" })).split("\n\n")[0],
      `Catalogue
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
- placement: api, one pod after the other; no request fails`,
    );
  });
});
