import assert from "node:assert/strict";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { useApiServer } from "../support/api-server";
import { inSandbox, plainProject } from "../support/sandbox";

useApiServer();

const program = `
  import * as pulumi from "@pulumi/pulumi";
  import { registerObject } from "./components/chart/register";
  import { bindCluster } from "./components/cluster/bind";
  import { cloudType } from "./components/cluster/deployed";
  import { createCredentials } from "./components/infrastructure/credentials";
  import { keepJournal } from "./components/update/journal";

  const { provider, target } = bindCluster("cloud", "", {});
  const options = { providers: [provider], transformations: [keepJournal(target)] };
  const parent = new pulumi.ComponentResource(cloudType, "cloud", {}, options);
  const metadata = { name: "openstack" };
  const dependsOn = registerObject("openstack", { apiVersion: "v1", kind: "Namespace", metadata }, { parent });
  for (const name of ["database-nova", "queue-nova", "keystone-admin"])
    createCredentials(name, { secretName: name, namespace: "openstack", labels: {} }, { parent, dependsOn });`;

test("The history says who ran each update, and names a rotation", async () => {
  const files = { "Pulumi.yaml": plainProject, "index.ts": program };
  const options = { files, links: ["components"], kubeconfig: process.env.KUBECONFIG };
  await inSandbox("dev", options, async ({ folder, env }) => {
    const up = (user, ...flags) =>
      run("pulumi", ["up", "--yes", "--skip-preview", "--stack=dev", ...flags], {
        cwd: folder,
        env: { ...env, GITHUB_ACTOR: user },
      });
    await up("first");
    await up("second", "--replace=**RandomPassword::*-nova-password");
    const history = (more = {}) =>
      run(`${project}/cli/genestack`, ["history", "--stack=dev"], { cwd: folder, env: { ...env, ...more } });

    const [second, first] = (await history()).split("\n\n");
    assert.match(first, /^ +run by first on \S+, as \S+$/m);
    assert.doesNotMatch(first, /rotated/);
    assert.match(second, /^ +run by second on /m);
    assert.match(second, /^ +rotated passwords: database-nova, queue-nova$/m);
    assert.match(await history({ KUBECONFIG: `${folder}/kubeconfig` }), /^2 .* succeeded\n +objects: /);
  });
});
