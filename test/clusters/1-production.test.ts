// @timeout 7200
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { stringify } from "yaml";
import { monitoringNamespace } from "../../components/infrastructure/namespace";
import { project } from "../../lib/paths";
import { attempt, run } from "../../lib/run";
import { prepareFirstServer } from "../../local/first-server";
import { onNode } from "../../local/node/namespaces";
import { nodesOf } from "../../local/node/node";
import { eventually, kubectl, kubectlJson, sql } from "../support/cloud";
import { Site } from "../support/site";

/*
 * The README's "On your own cluster" with instances, on a cluster that is as strict as production ones: three tainted nodes,
 * enforced NetworkPolicies, another cluster domain and a read-only /etc.
 */

const clusterDomain = "k8s.example";
const nodes = nodesOf(3);
const [networkNode = "", ...computeNodes] = nodes.map(({ name }) => name);
const tolerations = [{ key: "dedicated", value: "openstack", effect: "NoSchedule" }];
const instanceAddress = "172.24.4.10";

const site = new Site("production", {
  "genestack:services": ["keystone", "glance", "placement", "neutron", "nova"],
  "genestack:clusterDomain": clusterDomain,
  "genestack:nodes": {
    controlPlane: { tolerations },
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
});

before(async () => {
  await site.start({ clusterDomain, readOnlyEtc: true });
  for (const [index, node] of nodes.entries())
    await run(...onNode(node, "ip", ["address", "add", `198.51.100.${index + 1}/24`, "dev", "eth0"]));
  await kubectl("taint", "nodes", "--all", "dedicated=openstack:NoSchedule");
  await kubectl("label", "nodes", networkNode, "example.org/network=yes");
  await kubectl("label", "nodes", ...computeNodes, "example.org/compute=yes");
});
after(() => site.remove());

const inCheckout = (command: string, ...args: string[]) =>
  run(command, args, { cwd: site.checkout, env: site.env, timeout: 900 });
const openstack = async (...args: string[]) =>
  JSON.parse(await inCheckout("openstack", ...args, "--format=json"));
const pods = async (...selection: string[]): Promise<any[]> =>
  (await kubectlJson("get", "pods", ...selection)).items;
const podsOf = (component: string) =>
  pods("-n", "openstack", "-l", `app.kubernetes.io/component=${component}`);

/** What `genestack check` says of the cluster with other settings; it must fail, and quickly. */
async function findings(changed: Record<string, unknown>): Promise<string> {
  const file = join(mkdtempSync(join(site.folder, "check-")), "Pulumi.base.yaml");
  // The check asks no registry about these images.
  const config = { ...site.overlay, "genestack:imageRegistry": "genestack.local", ...changed };
  writeFileSync(file, stringify({ config }));
  const options = { cwd: project, env: { ...site.env, GENESTACK_OVERLAY: file }, timeout: 10 };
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

test("The README's commands install a cloud that passes genestack verify", async () => {
  await site.install();
  const mapped = "SELECT COUNT(*) FROM nova_api.host_mappings";
  await eventually("Nova's discovery of both nodes", 180, async () => Number(await sql(mapped)) === 2);
  assert.match(await site.verify(), /^passed .* boot an instance$/m);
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
  await prepareFirstServer(site.settings, site.env);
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

test("A preview shows no changes", async () => {
  await inCheckout("pulumi", "preview", "--stack", "base", "--expect-no-changes");
});
