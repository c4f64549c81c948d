// @timeout 7200
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { parse, stringify } from "yaml";
import { monitoringNamespace } from "../../components/infrastructure/namespace";
import { project } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { overlayFile } from "../../local/environment";
import { prepareFirstServer } from "../../local/first-server";
import { kubeconfig } from "../../local/kubeconfig";
import { onNode } from "../../local/node/namespaces";
import { network, nodesOf } from "../../local/node/node";
import { merge } from "../../settings/overlay";
import { cloudSettings } from "../../settings/read";
import { type AcmeServer, startAcmeServer } from "../support/acme";
import { installedPulumi, startBareCluster } from "../support/bare-cluster";
import { eventually, kubectl, kubectlJson, make } from "../support/cloud";
import { lowIdleLoad } from "../support/low-idle-load";

/*
 * The README's "On your own cluster", word for word, in a fresh clone. The cluster is as strict as production ones: three
 * tainted nodes, enforced NetworkPolicies, another cluster domain and a read-only /etc.
 */

const clusterDomain = "k8s.example";
const nodes = nodesOf(3);
const [networkNode = "", ...computeNodes] = nodes.map(({ name }) => name);
const tolerations = [{ key: "dedicated", value: "openstack", effect: "NoSchedule" }];
const instanceAddress = "172.24.4.10";

const folder = mkdtempSync(join(tmpdir(), "genestack-production-"));
const checkout = join(folder, "genestack");
const overlay = join(folder, "Pulumi.base.yaml");

/** What this machine needs over the README's settings: its registry and object store, less load, no kernel datapath. */
const { config: machine } = parse(readFileSync(overlayFile, "utf8"));
delete machine["genestack:domain"];
const config = merge(lowIdleLoad, {
  ...machine,
  "genestack:services": ["keystone", "glance", "placement", "neutron", "nova"],
  "genestack:clusterDomain": clusterDomain,
  "genestack:monitoring": {
    patches: [
      {
        target: { kind: "Prometheus" },
        patch: { spec: { scrapeInterval: "60s", evaluationInterval: "60s" } },
      },
    ],
  },
  "genestack:nodes": {
    controlPlane: { labels: { "example.org/control-plane": "yes" }, tolerations },
    compute: { labels: { "example.org/compute": "yes" }, tolerations },
    network: { labels: { "example.org/network": "yes" }, tolerations },
  },
  "genestack:neutron": {
    datapath: "userspace",
    tunnelNetwork: "198.51.100.0/24",
    mtu: 1500,
    providerNetworks: { physnet1: { bridge: "br-ex", address: "172.24.4.1/24" } },
  },
  "genestack:nova": { compute: { driver: "libvirt", virtType: "qemu" }, migrationNetwork: "198.51.100.0/24" },
}) as Record<string, unknown>;
const settings = cloudSettings({
  ...Object.fromEntries(Object.entries(config).map(([key, value]) => [key.replace("genestack:", ""), value])),
  footprint: "base",
  release: "2026.1",
  domain: "cloud.example.org",
  monitoring: { enabled: true },
});

let authority: AcmeServer;
let env: Record<string, string>;

before(async () => {
  // The cloud's hostnames resolve to the cluster already: the DNS record that the README asks for.
  await startBareCluster(settings, 3, { clusterDomain, readOnlyEtc: true });
  for (const [index, node] of nodes.entries())
    await run(...onNode(node, "ip", ["address", "add", `198.51.100.${index + 1}/24`, "dev", "eth0"]));
  await kubectl("taint", "nodes", "--all", "dedicated=openstack:NoSchedule");
  await kubectl("label", "nodes", "--all", "example.org/control-plane=yes");
  await kubectl("label", "nodes", networkNode, "example.org/network=yes");
  await kubectl("label", "nodes", ...computeNodes, "example.org/compute=yes");
  authority = await startAcmeServer();
  config["genestack:gateway"] = {
    ...machine["genestack:gateway"],
    certificate: { acme: { server: authority.url, ca: authority.ca } },
  };
  writeFileSync(overlay, stringify({ config }));
  writeFileSync(join(folder, "root.crt"), await eventually("the ACME server", 30, authority.root));
  copyFileSync(kubeconfig, join(folder, "kubeconfig"));
  await run("git", ["clone", "--quiet", project, checkout]);
  for (const name of Object.keys(process.env))
    if (/^(PULUMI_|OS_|GENESTACK_)/.test(name)) delete process.env[name];
  env = {
    ...(await installedPulumi()),
    KUBECONFIG: join(folder, "kubeconfig"),
    GENESTACK_OVERLAY: overlay,
    PULUMI_BACKEND_URL: `file://${folder}`,
    PULUMI_CONFIG_PASSPHRASE: "production",
    PULUMI_SKIP_CONFIRMATIONS: "true",
    // On two cores, writing the state after every step would double the time.
    PULUMI_SKIP_CHECKPOINTS: "true",
    OS_CACERT: join(folder, "root.crt"),
  };
});

after(async () => {
  authority?.stop();
  await make("destroy");
  rmSync(folder, { recursive: true, force: true });
});

const inCheckout = (command: string, ...args: string[]) =>
  run(command, args, { cwd: checkout, env, timeout: 900 });
const openstack = async (...args: string[]) =>
  JSON.parse(await inCheckout("openstack", ...args, "--format=json"));
const pods = async (...selection: string[]): Promise<any[]> =>
  (await kubectlJson("get", "pods", ...selection)).items;
const podsOf = (component: string) =>
  pods("-n", "openstack", "-l", `app.kubernetes.io/component=${component}`);

/** What `genestack check` says of the cluster with other settings; it must fail, and quickly. */
async function findings(changed: Record<string, unknown>): Promise<string> {
  const file = join(mkdtempSync(join(folder, "check-")), "Pulumi.base.yaml");
  writeFileSync(file, stringify({ config: { ...config, ...changed } }));
  const options = { cwd: project, env: { ...env, GENESTACK_OVERLAY: file }, timeout: 10 };
  const { code, stdout, stderr } = await attempt("genestack", ["check", "--stack", "base"], options);
  assert.equal(code, 1, stdout + stderr);
  return stdout;
}

test("genestack check names unschedulable nodes, with the fix", async () => {
  const said = await findings({ "genestack:nodes": {} });
  assert.match(said, /can be scheduled on 0 of 3 nodes, and need 3: tainted dedicated=openstack:NoSchedule/);
  assert.match(said, /fix: add .*"dedicated".* to genestack:nodes\.controlPlane\.tolerations/);
});

test("genestack check names a wrong cluster domain, with the fix", async () => {
  const said = await findings({ "genestack:clusterDomain": "cluster.local" });
  assert.match(
    said,
    /the cluster domain is k8s\.example.*\n +fix: pulumi config set genestack:clusterDomain k8s\.example/,
  );
});

test("genestack check names Kube-OVN, with the fix", async () => {
  const labels = { app: "ovs" };
  const daemonSet = {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: "ovs-ovn", namespace: "kube-system" },
    spec: {
      selector: { matchLabels: labels },
      // The nodes' taint keeps it from running.
      template: {
        metadata: { labels },
        spec: { containers: [{ name: "ovs", image: "genestack.local/pause:1" }] },
      },
    },
  };
  await run("kubectl", ["create", "--filename=-"], { input: JSON.stringify(daemonSet) });
  try {
    assert.match(await findings({}), /Neutron cannot run beside Kube-OVN.*\n +fix: .*genestack:services/);
  } finally {
    await kubectl("delete", "daemonset", "ovs-ovn", "-n", "kube-system");
  }
});

test("The README's commands end with a token over HTTPS", async (context) => {
  const readme = readFileSync(join(checkout, "README.md"), "utf8");
  const [, commands] = /^## On your own cluster\n[^]*?^```sh\n([^]*?)^```/m.exec(readme)!;
  const start = Date.now();
  const script = `${commands}\nenv | grep ^OS_ >"$0"`;
  const { code, stdout, stderr } = await attempt(
    "bash",
    ["-eu", "-o", "pipefail", "-c", script, join(folder, "credentials")],
    { cwd: checkout, env, timeout: 3600, log: join(project, ".genestack", "logs", "readme.log") },
  );
  assert.equal(code, 0, `${stdout.slice(-8000)}\n${stderr.slice(-4000)}`);
  context.diagnostic(`${Math.round((Date.now() - start) / 1000)} s`);
  assert.ok(stdout.includes(network.machine), "the address for the DNS record");
  assert.match(stdout, /\| id +\| gAAAA/);
  for (const [, name, value] of readFileSync(join(folder, "credentials"), "utf8").matchAll(/^(\w+)=(.*)$/gm))
    env[name!] = value!;
  assert.match(env.OS_AUTH_URL!, /^https:/);
});

test("Every pod is scheduled, and agents run on the nodes of their roles", async () => {
  for (const { metadata, spec } of await pods("--all-namespaces")) assert.ok(spec.nodeName, metadata.name);
  const nodesWith = async (component: string) =>
    (await podsOf(component)).map(({ spec }) => spec.nodeName).sort();
  assert.deepEqual(await nodesWith("libvirt"), computeNodes);
  assert.deepEqual(await nodesWith("vswitchd"), [networkNode, ...computeNodes]);
  const [{ metadata, status }] = await podsOf("vswitchd");
  const vsctl = ["ovs-vsctl", "--db=unix:/run/openvswitch/db.sock", "get", "Open_vSwitch", "."];
  const endpoint = await kubectl(
    "exec",
    "-n",
    "openstack",
    metadata.name,
    "--",
    ...vsctl,
    "external-ids:ovn-encap-ip",
  );
  assert.match(endpoint, /^"198\.51\.100\.\d"/, `and not ${status.hostIP}`);
});

/** Whether the first container of a pod can open a TCP connection. */
async function connects({ metadata }: any, host: string, port: number): Promise<boolean> {
  const probe = `
import socket
try: socket.create_connection(("${host}", ${port}), 5); print("open")
except OSError: print("closed")`;
  const python = "/var/lib/openstack/bin/python";
  return (
    (await kubectl("exec", "-n", "openstack", metadata.name, "--", python, "-ISc", probe)).trim() === "open"
  );
}

test("nova-compute reaches RabbitMQ on other nodes, while the policies keep other ports closed", async () => {
  const brokers = await podsOf("rabbitmq");
  const computes = await podsOf("compute");
  assert.equal(computes.length, 2);
  for (const compute of computes) {
    const remote = brokers.filter(({ spec }) => spec.nodeName !== compute.spec.nodeName);
    assert.equal(remote.length, 2);
    for (const { status } of remote) {
      assert.ok(await connects(compute, status.podIP, 5672));
      assert.ok(!(await connects(compute, status.podIP, 15672)));
    }
  }
  const services: any[] = await openstack("compute", "service", "list", "--service=nova-compute");
  assert.deepEqual(
    services.map(({ Host, State }) => [Host, State]).sort(),
    computeNodes.map((name) => [name, "up"]),
  );
});

/** Pings the instance from its compute node, which alone has a route to it; returns that node's name. */
async function pingInstance(): Promise<string> {
  const { status, fault, "OS-EXT-SRV-ATTR:host": host } = await openstack("server", "show", "first");
  assert.equal(status, "ACTIVE", JSON.stringify(fault));
  const node = nodes.find(({ name }) => name === host)!;
  await eventually("an answer to ping", 290, () =>
    run(...onNode(node, "ping", ["-c1", "-W2", instanceAddress])),
  );
  return host;
}

test("A libvirt instance answers ping, also after a live migration", async () => {
  await prepareFirstServer(settings, env);
  await eventually("both hypervisors", 180, async () => (await openstack("hypervisor", "list")).length === 2);
  const nic = `--nic=net-id=external,v4-fixed-ip=${instanceAddress}`;
  const server = ["--image=tiny", "--flavor=m1.tiny", "--security-group=pings", "--use-config-drive", nic];
  await openstack("server", "create", ...server, "--wait", "first");
  const source = await pingInstance();
  await inCheckout(
    "openstack",
    "--os-compute-api-version=2.30",
    "server",
    "migrate",
    "--live-migration",
    "--wait",
    "first",
  );
  assert.notEqual(await pingInstance(), source);
});

test("Prometheus scrapes every target", async (context) => {
  // Its NetworkPolicy admits only its own namespace.
  const forward = ["port-forward", "-n", monitoringNamespace, "prometheus-cloud-0", "19090:9090"];
  const tunnel = spawn("kubectl", forward, { stdio: "ignore" });
  context.after(() => tunnel.kill());
  await eventually("all targets are up", 180, async () => {
    const response = await fetch("http://127.0.0.1:19090/api/v1/targets?state=active");
    const targets: any[] = ((await response.json()) as any).data.activeTargets;
    assert.deepEqual(
      targets.filter(({ health }) => health !== "up").map(({ scrapeUrl }) => scrapeUrl),
      [],
    );
    return targets.length > 10;
  });
});

test("A backup succeeds", async () => {
  assert.match(
    await inCheckout("npx", "genestack", "backup"),
    /^\S+: \d+ databases and \d Secrets in .* complete$/m,
  );
});

test("A preview shows no changes", async () => {
  await inCheckout("pulumi", "preview", "--stack", "base", "--expect-no-changes");
});
