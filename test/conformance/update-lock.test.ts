import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { lockObject, readLock, requireUnlocked } from "../../lib/cloud-lock";
import { connect } from "../../lib/kube/client";
import { attempt, interruptChildren, run } from "../../lib/run";
import { startApiServer } from "../support/api-server";
import { eventually } from "../support/cloud";
import { inSandbox, plainProject } from "../support/sandbox";

/* How long an update holds the lock. A small program runs on an API server that only its provider knows. */

const folder = mkdtempSync(join(tmpdir(), "genestack-update-lock-"));
let server;
before(async () => {
  server = await startApiServer(folder);
  await server.kubectl("create", "namespace", "openstack");
});
after(() => {
  server?.stop();
  rmSync(folder, { recursive: true });
});

const program = `
  import { readFileSync, writeFileSync } from "node:fs";
  import * as kubernetes from "@pulumi/kubernetes";
  import { flagsOf } from "./components/cluster/connection";
  import { lockForUpdate } from "./components/update/lock";

  const provider = new kubernetes.Provider("site", { kubeconfig: readFileSync("site", "utf8") });
  flagsOf(provider).then(async (flags) => {
    writeFileSync("copy", flags[0].replace("--kubeconfig=", ""));
    await lockForUpdate(flags);
    for (const metadata of JSON.parse(process.env.CONFIG_MAPS))
      new kubernetes.core.v1.ConfigMap("it", { metadata }, { provider });
  });`;

const client = () => connect([`--kubeconfig=${server.kubeconfig}`]);
const holder = async () => (await readLock(client())).spec.holderIdentity;
const assertLocked = () =>
  assert.rejects(
    requireUnlocked(client(), () => {}),
    /the cloud is locked.*`pulumi up` \(PID \d+ on /,
  );
const patch = (name, fields) =>
  server.kubectl("patch", "configmap", name, "--type=merge", `--patch=${JSON.stringify(fields)}`);

function withProgram(use) {
  const files = {
    "Pulumi.yaml": plainProject,
    "index.ts": program,
    site: readFileSync(server.kubeconfig, "utf8"),
  };
  return inSandbox("dev", { files, links: ["components"] }, (sandbox) => {
    const up = (...configMaps) =>
      attempt("pulumi", ["up", "--yes", "--skip-preview", "--stack=dev"], {
        cwd: sandbox.folder,
        env: { ...sandbox.env, CONFIG_MAPS: JSON.stringify(configMaps) },
        finishes: true,
        timeout: 300,
      });
    return use(up, sandbox);
  });
}

/** Starts an update that runs until `finish` is called. */
async function startUpdate(up, name) {
  const ended = up({ name, annotations: { "pulumi.com/waitFor": "jsonpath={.data.done}=yes" } });
  await eventually("the update waits", 120, () => server.kubectl("get", "configmap", name));
  const finish = async () => {
    await patch(name, { data: { done: "yes" } });
    const { code, stdout } = await ended;
    assert.equal(code, 0, stdout);
  };
  return { ended, finish };
}

test("An update holds the lock until its last deletion", () =>
  withProgram(async (up) => {
    assert.equal((await up({ name: "old", finalizers: ["example.org/keep"] })).code, 0);
    assert.equal(await holder(), undefined);
    const ended = up();
    await eventually("the deletion has begun", 120, () =>
      server.kubectl("get", "configmap", "old", "--output=jsonpath={.metadata.deletionTimestamp}"),
    );
    await assertLocked();
    await patch("old", { metadata: { finalizers: null } });
    assert.equal((await ended).code, 0);
    assert.equal(await holder(), undefined);
  }));

test("A failed update releases the lock", () =>
  withProgram(async (up) => {
    assert.match((await up({ name: "Not_Valid" })).stdout, /Invalid value: "Not_Valid"/);
    assert.equal(await holder(), undefined);
  }));

test("Ctrl-C releases the lock, and deletes the temporary copy of the provider's kubeconfig", () =>
  withProgram(async (up, { folder }) => {
    const { ended } = await startUpdate(up, "interrupted");
    const copy = readFileSync(join(folder, "copy"), "utf8");
    assert.ok(existsSync(copy));
    interruptChildren();
    assert.notEqual((await ended).code, 0);
    assert.equal(await holder(), undefined);
    assert.ok(!existsSync(copy));
  }));

test("An update keeps the lock through an API server outage that outlasts the lease", () =>
  withProgram(async (up) => {
    const { finish } = await startUpdate(up, "outage");
    server.signal("SIGSTOP");
    await sleep(70_000);
    server.signal("SIGCONT");
    await assertLocked();
    await finish();
  }));

test("An update continues if its Lease is deleted", () =>
  withProgram(async (up) => {
    const { finish } = await startUpdate(up, "deleted");
    await client()(["delete", ...lockObject]);
    await sleep(15_000);
    await finish();
  }));

test("An inline program's process does not keep the lock after its update", () =>
  withProgram(async (_, { folder, env }) => {
    const script = `
      import { LocalWorkspace } from "@pulumi/pulumi/automation";
      import { lockForUpdate } from "./components/update/lock";

      const program = () => lockForUpdate(["--kubeconfig=site"]);
      LocalWorkspace.createStack({ projectName: "inline", stackName: "dev", program }).then(async (stack) => {
        await stack.up();
        console.log((await stack.up()).summary.result);
      });`;
    writeFileSync(join(folder, "inline.ts"), script);
    assert.match(await run("node", ["--import=tsx", "inline.ts"], { cwd: folder, env }), /succeeded/);
  }));
