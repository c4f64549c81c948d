import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parse, stringify } from "yaml";
import { backendUrl } from "../../lib/file-backend";
import { kubectl } from "../../lib/kube/client";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { useApiServer } from "../support/api-server";
import { inSandbox } from "../support/sandbox";

useApiServer();

const config = {
  "genestack:footprint": "aio",
  "genestack:domain": "192.0.2.1",
  "genestack:services": ["keystone"],
  "genestack:keystone": {
    patches: [
      {
        target: { kind: "Deployment" },
        patch: {
          spec: { template: { spec: { volumes: [{ name: "own", secret: { secretName: "own" } }] } } },
        },
      },
    ],
  },
};

test("genestack check has the findings that refuse a preview, and says what it cannot run without the stack", async () => {
  const options = { links: ["index.ts"], kubeconfig: process.env.KUBECONFIG };
  await inSandbox("dev", options, async ({ folder, env, pulumi }) => {
    const file = join(folder, "Pulumi.dev.yaml");
    const created = parse(readFileSync(file, "utf8"));
    const configure = (more = {}) =>
      writeFileSync(file, stringify({ ...created, config: { ...config, ...more } }));
    const check = (more = {}) =>
      attempt(`${project}/cli/genestack`, ["check", "--stack=dev", "--json"], {
        cwd: folder,
        env: { ...env, ...more },
      });
    configure();
    // A missing Secret stops only the update of a cloud that has volumes.
    const spec = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
    const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name: "data" }, spec };
    await kubectl(["create", "--filename=-"], { input: JSON.stringify(claim) });

    const preview = await pulumi("preview");
    const refusal = preview.stdout.slice(preview.stdout.indexOf("the update fails its checks"));
    const refused = [...refusal.matchAll(/^ +- (\[[\w-]+\] .*)$/gm)].map(([, line]) => line);
    assert.match(refused.join("\n"), /^\[secrets\] .*openstack\/own/m, preview.stdout);
    const { code, stdout } = await check();
    const { findings, notRun } = JSON.parse(stdout);
    const found = findings.map(({ id, what }) => `[${id}] ${what}`);
    assert.deepEqual([code, refused.filter((line) => !found.includes(line)), notRun], [1, [], []]);

    const withoutStack = JSON.parse((await check({ PULUMI_BACKEND_URL: backendUrl(folder) })).stdout);
    assert.ok(withoutStack.findings.length > 0);
    assert.match(withoutStack.notRun[0].reason, /only a preview/);

    configure({ "genestack:keystone": { patches: [{ target: { kind: "Nothing" }, patch: { spec: {} } }] } });
    const unrendered = await check();
    assert.equal(unrendered.code, 1);
    assert.match(unrendered.stderr, /fails its preview[^]*Nothing/);
  });
});
