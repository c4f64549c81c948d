// @needs empty-cluster
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { run } from "../../lib/run";
import { kubeconfig } from "../../local/kubeconfig";
import { network } from "../../local/node/node";
import { cloudSettings } from "../../settings/read";
import type { SettingsInput } from "../../settings/schema";
import { installedPulumi, startBareCluster } from "../support/bare-cluster";
import { make } from "../support/cloud";
import { installPackage } from "../support/package";

/* A program outside of the checkout, with the package of the project, brings up a cloud. */

const settings: SettingsInput = {
  ...{ footprint: "aio", domain: network.machine, imageRegistry: "genestack.local" },
  services: ["keystone"],
};
let folder: string;

before(async () => {
  folder = mkdtempSync(join(tmpdir(), "genestack-own-"));
  await startBareCluster(cloudSettings(settings), 1);
  await installPackage(folder);
});

after(async () => {
  await make("destroy");
  rmSync(folder, { recursive: true });
});

test("Ten lines are a cloud", async () => {
  const program = `import { Cloud, cloudSettings } from "genestack";
const cloud = new Cloud("cloud", { settings: cloudSettings(${JSON.stringify(settings)}) });
export const { endpoints, adminPassword } = cloud;
`;
  writeFileSync(join(folder, "index.ts"), program);
  writeFileSync(join(folder, "Pulumi.yaml"), "name: own\nruntime: nodejs\n");
  const env = {
    ...(await installedPulumi()),
    ...{ KUBECONFIG: kubeconfig, PULUMI_BACKEND_URL: `file://${folder}`, PULUMI_CONFIG_PASSPHRASE: "own" },
  };
  const pulumi = (...args: string[]) => run("pulumi", args, { cwd: folder, env, timeout: 1200 });
  await pulumi("stack", "init", "own");
  await pulumi("up", "--yes", "--skip-preview");
  const outputs = JSON.parse(await pulumi("stack", "output", "--json", "--show-secrets"));
  const user = { name: "admin", domain: { name: "Default" }, password: outputs.adminPassword };
  const auth = { identity: { methods: ["password"], password: { user } } };
  const { status, headers } = await fetch(`${outputs.endpoints.keystone}/auth/tokens`, {
    ...{ method: "POST", headers: { "content-type": "application/json" } },
    body: JSON.stringify({ auth }),
  });
  assert.equal(status, 201);
  assert.ok(headers.get("x-subject-token"));
});
