import assert from "node:assert/strict";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { parse, stringify } from "yaml";
import { attempt, run } from "../../lib/run";
import { kubeconfig } from "../../local/kubeconfig";
import { network } from "../../local/node/node";
import { cloudSettings } from "../../settings/read";
import type { SettingsInput } from "../../settings/schema";
import { pki } from "../../local/node/pki";
import { type ApiServer, startApiServer } from "../support/api-server";
import { installedPulumi, startBareCluster } from "../support/bare-cluster";
import { kubectl, make, startJob } from "../support/cloud";
import { exportCommit } from "../../local/export-commit";
import { withOpenNetwork } from "../support/released";
import { plainProject } from "../support/sandbox";

/* A stack belongs to one cluster. The tests follow one state, which the last release writes first. */

const released = "96358fd";
const settings: SettingsInput = {
  footprint: "aio",
  domain: network.machine,
  imageRegistry: "genestack.local",
  services: ["keystone"],
};

const folder = mkdtempSync(join(tmpdir(), "genestack-identity-"));
const old = join(folder, "old");
const current = join(folder, "current");
const stackFile = join(folder, "Pulumi.aio.yaml");
const first = join(folder, "first.kubeconfig");
const second = join(folder, "second.kubeconfig");
let other: ApiServer;
let env: Record<string, string>;

before(async () => {
  await startBareCluster(cloudSettings(settings), 1);
  other = await startApiServer(join(folder, "other"), pki);
  await exportCommit(released, old);
  await exportCommit("HEAD", current);
  const config = Object.entries(settings).map(([key, value]) => [`genestack:${key}`, value]);
  writeFileSync(stackFile, stringify({ config: Object.fromEntries(config) }));
  copyFileSync(kubeconfig, first);
  writeFileSync(second, stringify(describedDifferently(parse(readFileSync(kubeconfig, "utf8")))));
  env = {
    ...(await installedPulumi()),
    PULUMI_BACKEND_URL: `file://${folder}`,
    PULUMI_CONFIG_PASSPHRASE: "identity",
    PULUMI_CONFIG_PASSPHRASE_FILE: "",
    PULUMI_SKIP_CHECKPOINTS: "true",
    GENESTACK_OVERLAY: "",
  };
  await run("pulumi", ["stack", "init", "aio"], { cwd: old, env });
  await withOpenNetwork(() => succeeds(first, ["up", "--yes", "--skip-preview"], old));
});

after(async () => {
  other?.stop();
  await make("destroy");
  rmSync(folder, { recursive: true, force: true });
});

function describedDifferently(config: any) {
  config.clusters[0].cluster["tls-server-name"] = "kubernetes";
  config["current-context"] = config.contexts[0].name = "renamed";
  return config;
}

async function pulumi(KUBECONFIG: string, args: string[], cwd = current) {
  const all = [...args, "--stack=aio", `--config-file=${stackFile}`, "--non-interactive"];
  const { code, stdout, stderr } = await attempt("pulumi", all, {
    cwd,
    env: { ...env, KUBECONFIG },
    timeout: 1200,
  });
  return { code, said: stdout + stderr };
}

async function succeeds(...args: Parameters<typeof pulumi>): Promise<string> {
  const { code, said } = await pulumi(...args);
  assert.equal(code, 0, said.slice(-6000));
  return said;
}

async function fails(...args: Parameters<typeof pulumi>): Promise<string> {
  const { code, said } = await pulumi(...args);
  assert.notEqual(code, 0, said.slice(-6000));
  return said;
}

const uidOf = (namespace: string, ask = kubectl) =>
  ask("get", "namespace", namespace, "-o=jsonpath={.metadata.uid}");
const dataHolders = () =>
  kubectl("get", "mariadb,rabbitmqcluster,pvc,crd", "-A", "-o=jsonpath={..metadata.uid}");
const contentsOfOther = () => other.kubectl("get", "namespaces,crd,priorityclasses,secrets", "-A", "-o=name");
const outputs = async () =>
  JSON.parse(
    await run("pulumi", ["stack", "output", "--json", "--show-secrets", "--stack=aio"], {
      cwd: current,
      env,
    }),
  );

async function assertRefusesOtherCluster(recorded: string) {
  const contents = await contentsOfOther();
  for (const args of [["preview"], ["up", "--yes", "--skip-preview"]]) {
    const said = await fails(other.kubeconfig, args);
    assert.match(said, /stack "aio" belongs to another Kubernetes cluster/);
    for (const uid of [recorded, await uidOf("kube-system", other.kubectl)])
      assert.ok(said.includes(uid), said);
  }
  assert.equal(await contentsOfOther(), contents);
}

async function assertIssuesTokens(password: string) {
  const user = { name: "admin", domain: { name: "Default" }, password };
  const { status } = await fetch(`${(await outputs()).endpoints.keystone}/auth/tokens`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ auth: { identity: { methods: ["password"], password: { user } } } }),
  });
  assert.equal(status, 201);
}

test(`A state of ${released} refuses another cluster`, async () => {
  await assertRefusesOtherCluster(await uidOf("openstack"));
});

test(`A state of ${released} is upgraded through a second kubeconfig, and nothing is replaced`, async () => {
  const before = await dataHolders();
  const { adminPassword } = await outputs();
  assert.doesNotMatch(await succeeds(second, ["up", "--yes", "--skip-preview"]), /replace/);
  assert.equal(await dataHolders(), before);
  await assertIssuesTokens(adminPassword);
});

test("Another kubeconfig for the same cluster changes nothing, even when the previous file is gone", async () => {
  rmSync(second);
  await succeeds(first, ["preview", "--expect-no-changes"]);
  await succeeds(first, ["preview", "--refresh", "--expect-no-changes"]);
});

test("A preview without a cluster works, and an update is refused", async () => {
  const none = join(folder, "missing");
  await succeeds(none, ["preview", "--expect-no-changes"]);
  assert.match(await fails(none, ["up", "--yes", "--skip-preview"]), /the cluster cannot be read/);
});

test("Another cluster is refused, with both identities", async () => {
  await assertRefusesOtherCluster(await uidOf("kube-system"));
});

test("pulumi destroy deletes nothing in another cluster that has objects of the same names", async () => {
  await other.kubectl("create", "namespace", "openstack");
  await other.kubectl("create", "secret", "generic", "keystone-admin", "-n", "openstack");
  await other.kubectl("create", "priorityclass", "openstack-infrastructure", "--value=1000000");
  const contents = await contentsOfOther();
  assert.match(
    await fails(other.kubeconfig, ["destroy", "--yes", "--skip-preview"]),
    /fails-if-KUBECONFIG-is-another-cluster/,
  );
  assert.equal(await contentsOfOther(), contents);
  await succeeds(first, ["preview", "--expect-no-changes"]);
});

test("Cloud uses the caller's provider and dependsOn, whatever KUBECONFIG says", async () => {
  const own = join(folder, "own");
  mkdirSync(own);
  for (const name of ["node_modules", "package.json", "tsconfig.json", "lib"])
    symlinkSync(join(current, name), join(own, name));
  writeFileSync(join(own, "Pulumi.yaml"), plainProject);
  writeFileSync(
    join(own, "index.ts"),
    `import * as kubernetes from "@pulumi/kubernetes";
import { Cloud, cloudSettings, providerArgs } from "../current/components";
const provider = new kubernetes.Provider("mine", { ...providerArgs, kubeconfig: ${JSON.stringify(readFileSync(other.kubeconfig, "utf8"))} });
const first = new kubernetes.core.v1.Namespace("first", {}, { provider });
new Cloud("cloud", { settings: cloudSettings(${JSON.stringify(settings)}) }, { providers: [provider], dependsOn: first });
`,
  );
  const options = { cwd: own, env: { ...env, KUBECONFIG: first }, timeout: 300 };
  await run("pulumi", ["stack", "init", "own"], options);
  const { steps, diagnostics } = JSON.parse(await run("pulumi", ["preview", "--json"], options));
  const states: any[] = steps.map(({ newState }: any) => newState);
  const objects = states.filter(({ type }) => type.startsWith("kubernetes:"));
  assert.ok(objects.length > 50);
  for (const { urn, provider } of objects) assert.match(provider, /::mine::/, urn);
  assert.match(
    states.find(({ type }) => type === "genestack:index:Cloud").dependencies.join(),
    /Namespace::first/,
  );
  // Only the provider's cluster has no nodes.
  assert.match(JSON.stringify(diagnostics), /there are 0 nodes/);
});

test("The cloud moves to a new cluster when the stack says so, with its passwords", async () => {
  const { adminPassword } = await outputs();
  await startBareCluster(cloudSettings(settings), 1);
  await succeeds(kubeconfig, ["config", "set", "genestack:moveToCluster", await uidOf("kube-system")]);
  assert.match(await fails(kubeconfig, ["preview"]), /pulumi up --refresh --run-program/);
  await succeeds(kubeconfig, ["up", "--refresh", "--run-program", "--yes"]);
  await assertIssuesTokens(adminPassword);
  await succeeds(kubeconfig, ["config", "rm", "genestack:moveToCluster"]);
  await succeeds(kubeconfig, ["preview", "--expect-no-changes"]);
});

test("A backup is restored in the new cluster, and the restore does not act again when its Job is replaced", async () => {
  const [point] = /^\w+/.exec(await run("genestack", ["backup"]))!;
  await succeeds(kubeconfig, ["config", "set", "--path", "genestack:restore.point", point]);
  await succeeds(kubeconfig, ["up", "--yes", "--skip-preview"]);
  await assertIssuesTokens((await outputs()).adminPassword);

  const inCloud = (...args: string[]) => kubectl("-n", "openstack", ...args);
  const keys = () => inCloud("get", "secret", "keystone-credential-keys", "-o=jsonpath={.data}");
  const restored = await keys();
  // The third rotation drops a key of the backup, which a repeated restore would add again.
  for (const job of ["rotate-1", "rotate-2", "rotate-3"]) {
    await startJob("keystone-credential-rotate", job);
    await inCloud("wait", `job/${job}`, "--for=condition=Complete", "--timeout=100s");
  }
  const rotated = await keys();
  assert.ok(rotated !== restored, "the keys were not rotated");
  const patch = { spec: { template: { metadata: { annotations: { again: "yes" } } } } };
  const file = parse(readFileSync(stackFile, "utf8"));
  file.config["genestack:backup"] = { patches: [{ target: { kind: "Job", name: "backup-restore" }, patch }] };
  writeFileSync(stackFile, stringify(file));
  assert.match(await succeeds(kubeconfig, ["up", "--yes", "--skip-preview"]), /backup-restore\S* created/);
  assert.ok((await keys()) === rotated, "the restore wrote its keys again");
});

test("pulumi destroy works on the stack's own cluster", async () => {
  await succeeds(kubeconfig, ["destroy", "--yes", "--skip-preview"]);
  assert.equal(await kubectl("get", "deployments,rolebindings", "-n", "openstack", "-o=name"), "");
});
