import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { kubectl, kubectlJson } from "../support/cloud";

/* Commands in the environment of a CI runner's pod: a mounted service account, and no kubeconfig. */

const name = "ci-runner";
const home = mkdtempSync(join(tmpdir(), "genestack-in-cluster-"));
let server: URL;

before(async () => {
  await kubectl("create", "serviceaccount", name, "--namespace=default");
  const grant = ["--clusterrole=cluster-admin", `--serviceaccount=default:${name}`];
  await kubectl("create", "clusterrolebinding", name, ...grant);
  const { cluster } = (await kubectlJson("config", "view", "--minify", "--flatten")).clusters[0];
  server = new URL(cluster.server);
  writeFileSync(join(home, "ca.crt"), atob(cluster["certificate-authority-data"]));
  writeFileSync(join(home, "token"), await kubectl("create", "token", name, "--namespace=default"));
  writeFileSync(join(home, "namespace"), "runners");
});

after(async () => {
  await kubectl("delete", "clusterrolebinding,serviceaccount", name, "--namespace=default");
  rmSync(home, { recursive: true });
});

function asPod(...command: string[]): Promise<string> {
  const script = `
    mount -t tmpfs none /run
    mkdir -p /run/secrets/kubernetes.io
    ln -s "$HOME" /run/secrets/kubernetes.io/serviceaccount
    unset KUBECONFIG
    exec "$@"`;
  const env = {
    HOME: home,
    XDG_CACHE_HOME: process.env.XDG_CACHE_HOME ?? join(process.env.HOME!, ".cache"),
    KUBERNETES_SERVICE_HOST: server.hostname,
    KUBERNETES_SERVICE_PORT: server.port,
  };
  return run("unshare", ["--mount", "sh", "-ec", script, "sh", ...command], {
    cwd: project,
    env,
    timeout: 900,
  });
}

test("kubectl authenticates as the service account", async () => {
  assert.match(await asPod("kubectl", "auth", "whoami"), /system:serviceaccount:default:ci-runner/);
});

test("An update passes its preflight checks, and changes nothing", async () => {
  const flags = ["--stack=aio", "--yes", "--skip-preview", "--expect-no-changes"];
  assert.match(await asPod("pulumi", "up", ...flags), /\d+ unchanged/);
});

test("The CLI finds the cloud", async () => {
  assert.match(await asPod("genestack", "versions", "--stack=aio"), /keystone/);
});
