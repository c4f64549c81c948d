// @timeout 3000
import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { lastingName } from "../../components/chart/object";
import { useApiServer } from "../support/api-server";
import { refusingChecks } from "../support/check-agrees";
import { withPodlessCloud } from "../support/podless-cloud";

useApiServer();

const patch = (resources) => ({
  patches: [
    {
      target: { kind: "Deployment" },
      patch: { spec: { template: { spec: { containers: [{ name: "api", resources }] } } } },
    },
  ],
});

const deployed = { "genestack:placement": patch({ limits: { cpu: "500m" } }) };

const withoutEffect = {
  "No change": {},
  "A quantity in another notation": { "genestack:placement": patch({ limits: { cpu: "0.5" } }) },
};

const changes = {
  "An option": { "genestack:nova": { config: { "nova.conf": { DEFAULT: { long_rpc_timeout: 1900 } } } } },
  "A number of pods": { "genestack:glance": { replicas: { min: 2, max: 3 } } },
  "Removed services": { "genestack:services": ["keystone", "glance", "placement", "barbican"] },
  Monitoring: { "genestack:monitoring": { enabled: true } },
  "A patch": { "genestack:placement": patch({ limits: { cpu: "2" } }) },
  "The database's memory": { "genestack:database": { memory: "3Gi" } },
  "A declared flavor": { "genestack:resources": { flavors: { big: { vcpus: 8, ram: 8192, disk: 80 } } } },
  "Another region": { "genestack:region": "North" },
  "The log format": { "genestack:logFormat": "json" },
  "A backup schedule": { "genestack:backup": { schedule: "5 3 * * *" } },
};

const refusals = {
  "A smaller volume": [{ "genestack:database": { storage: { size: "1Gi" } } }, /cannot resize volumes/],
  "An older release": [{ "genestack:keystone": { release: "2024.1" } }, /\[schema-downgrade\]/],
  "A missing StorageClass": [
    { "genestack:storageClass": "none" },
    /cannot move volumes|\[volume-replacement\]/,
  ],
  "An unknown option": [
    { "genestack:nova": { config: { "nova.conf": { DEFAULT: { debog: true } } } } },
    /debog/,
  ],
};

/** The objects of the steps that change something. */
function objectsIn({ steps }) {
  const states = steps
    .filter(({ op }) => ["create", "update", "replace", "delete"].includes(op))
    .map(({ newState, oldState }) => newState ?? oldState)
    .filter(({ type }) => /^kubernetes:.*(?<!Patch)$/.test(type));
  return states.map(({ inputs }) => `${inputs.kind} ${lastingName(inputs)}`);
}

const distinct = (names) => [...new Set(names)].sort();

test("genestack plan agrees with pulumi preview", (context) =>
  withPodlessCloud("aio", deployed, async ({ folder, configure, genestack, pulumi, setLogin }) => {
    const plan = async () => {
      const { code, stdout, stderr } = await genestack("plan", "--json");
      assert.equal(code, 0, stderr);
      return { objects: distinct(JSON.parse(stdout).objects), stdout, usesEngine: stderr.includes("engine") };
    };
    const agreedObjects = async () => {
      const [{ objects, usesEngine }, preview] = await Promise.all([plan(), pulumi("preview", "--json")]);
      assert.equal(preview.code, 0, preview.stdout.slice(-3000));
      assert.deepEqual([objects, usesEngine], [distinct(objectsIn(JSON.parse(preview.stdout))), false]);
      return objects;
    };

    for (const [title, settings] of Object.entries({ ...withoutEffect, ...changes }))
      await context.test(title, async () => {
        configure(settings);
        assert.equal((await agreedObjects()).length > 0, title in changes);
      });

    for (const [title, [settings, reason]] of Object.entries(refusals))
      await context.test(`${title} is refused by the plan and the check too`, async () => {
        configure(settings);
        const results = await Promise.all([pulumi("preview"), genestack("plan"), genestack("check")]);
        for (const { code, stdout, stderr } of results) {
          assert.notEqual(code, 0);
          assert.match(stdout + stderr, reason);
          for (const id of refusingChecks(results[0])) assert.ok((stdout + stderr).includes(`[${id}]`), id);
        }
      });

    await context.test("A changed password is listed, and not shown", async () => {
      configure();
      await setLogin("password", "second-password");
      assert.match((await agreedObjects()).join(), /^Secret [\w-]+$/);
      assert.doesNotMatch((await plan()).stdout, /-password/);
    });

    await context.test("A program that needs the engine gets it", async () => {
      const { objects } = await plan();
      const call = 'void pulumi.runtime.invoke("kubernetes:yaml:decode", { text: "" });\n';
      appendFileSync(join(folder, "index.ts"), call);
      const after = await plan();
      assert.deepEqual([after.objects, after.usesEngine], [objects, true]);
    });
  }));
