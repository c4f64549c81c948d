import assert from "node:assert/strict";
import { createHash, X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { parse } from "yaml";
import { attempt, run } from "../../lib/run";
import { defaultServices } from "../../settings/schema";
import { createImage, eventually, kubectl, kubectlJson, namespace, openstack, up } from "../support/cloud";
import { as, createMember, deleteMember, type Member, tryAs } from "../support/member";
import { project } from "../support/preview";

/*
 * A plain member asks Magnum for a cluster. Magnum asks Cluster API, whose part the test does: nodes of Kubernetes would take
 * more than a machine for tests has.
 */

const fixtures = join(project, "test/fixtures/clusters");
const chart = "openstack-cluster-1.0.0.tgz";
let folder: string;
let kim: Member;

before(async () => {
  folder = mkdtempSync(join(tmpdir(), "genestack-clusters-"));
  await kubectl("apply", "-f", join(fixtures, "definitions.yaml"));
  await run("helm", ["package", join(fixtures, "chart"), "--destination", folder]);
  const create = ["create", "-n", namespace];
  await kubectl(...create, "configmap", "cluster-chart", `--from-file=${join(folder, chart)}`);
  const kubeconfig = `--from-file=kubeconfig=${process.env.KUBECONFIG}`;
  await kubectl(...create, "secret", "generic", "cluster-api", kubeconfig);
  const spec = {
    volumes: [{ name: "charts", configMap: { name: "cluster-chart" } }],
    containers: [{ name: "conductor", volumeMounts: [{ name: "charts", mountPath: "/charts" }] }],
  };
  await up({
    "genestack:services": [...defaultServices, "magnum"],
    "genestack:magnum": {
      managementCluster: "cluster-api",
      unchecked: { "magnum.conf": { capi_helm: { helm_chart_name: `/charts/${chart}` } } },
      patches: [
        {
          target: { kind: "StatefulSet", name: "magnum-conductor" },
          patch: { spec: { template: { spec } } },
        },
      ],
    },
  });
  kim = await createMember("kim");
  const { id } = await createImage("node", join(folder, chart));
  const facts = ["--property", "os_distro=ubuntu", "--property", "kube_version=v1.33.2"];
  await run("openstack", ["image", "set", "--public", ...facts, id]);
  await openstack("flavor", "create", "--ram", "2048", "--disk", "10", "--vcpus", "2", "node");
  await run("openstack", ["keypair", "create", "key"], { env: kim.env });
});

after(async () => {
  await tryAs(kim, "coe", "cluster", "delete", "kim");
  await tryAs(kim, "coe", "cluster", "template", "delete", "small");
  await deleteMember(kim);
  await attempt("openstack", ["flavor", "delete", "node"]);
  await attempt("openstack", ["image", "delete", "node"]);
  await up();
  await kubectl("delete", "-n", namespace, "secret/cluster-api", "configmap/cluster-chart");
  await kubectl("delete", "-f", join(fixtures, "definitions.yaml"));
  rmSync(folder, { recursive: true });
});

/** The namespace of the member's clusters in the cluster that makes them. */
const clusters = async () => `magnum-${(await openstack("project", "show", kim.project)).id}`;

const status = async () => (await as(kim, "coe", "cluster", "show", "kim")).status;

const say = async (object: string, status: object) => {
  const patch = JSON.stringify({ status });
  await kubectl("patch", "-n", await clusters(), object, "--type=merge", `--patch=${patch}`);
};

const conditions = (...types: string[]) => types.map((type) => ({ type, status: "True" }));

test("A member's cluster is asked for, and complete once its machines run", async () => {
  const flavors = ["--flavor", "node", "--master-flavor", "node"];
  await run(
    "openstack",
    [
      ...["coe", "cluster", "template", "create", "small", "--coe", "kubernetes", "--image", "node"],
      ...["--external-network", "external", "--keypair", "key", ...flavors],
    ],
    { env: kim.env },
  );
  const size = ["--master-count", "1", "--node-count", "2"];
  await run("openstack", ["coe", "cluster", "create", "--cluster-template", "small", ...size, "kim"], {
    env: kim.env,
  });
  const asked = await eventually("the cluster in Cluster API", 180, async () => {
    if ((await status()) === "CREATE_FAILED")
      assert.fail((await as(kim, "coe", "cluster", "show", "kim")).status_reason);
    const { items } = await kubectlJson("get", "machinedeployment,cluster", "-n", await clusters());
    return items.length === 2 && items;
  });
  const of = (kind: string) => asked.find((object: { kind: string }) => object.kind === kind);
  assert.equal(of("MachineDeployment").spec.replicas, 2);

  const name = of("Cluster").metadata.name;
  await say(`machinedeployment/${of("MachineDeployment").metadata.name}`, { phase: "Running" });
  await say(`kubeadmcontrolplane/${name}-control-plane`, {
    ...{ replicas: 1, updatedReplicas: 1, readyReplicas: 1 },
    conditions: conditions(
      ...["MachinesReady", "Ready", "EtcdClusterHealthy", "ControlPlaneComponentsHealthy"],
    ),
  });
  await say(`cluster/${name}`, {
    conditions: conditions("InfrastructureReady", "ControlPlaneReady", "Ready"),
  });
  await eventually("the cluster complete", 180, async () => (await status()) === "CREATE_COMPLETE");
});

test("Its owner gets a kubeconfig, whose certificate is of the cluster's own authority", async () => {
  await run("openstack", ["coe", "cluster", "config", "--dir", folder, "kim"], { env: kim.env });
  const { clusters: known, users } = parse(readFileSync(join(folder, "config"), "utf8"));
  assert.equal(known[0].cluster.server, "https://192.0.2.10:6443");
  const certificate = (text: string) => new X509Certificate(Buffer.from(text, "base64"));
  const authority = certificate(known[0].cluster["certificate-authority-data"]);
  assert.ok(certificate(users[0].user["client-certificate-data"]).verify(authority.publicKey));
  // Cluster API has got the same one for the cluster.
  const { items } = await kubectlJson("get", "secret", "-n", await clusters());
  const given = items.find(({ metadata }: { metadata: { name: string } }) => metadata.name.endsWith("-ca"));
  const hash = (der: Buffer) => createHash("sha256").update(der).digest("hex");
  assert.equal(hash(certificate(given.data["tls.crt"]).raw), hash(authority.raw));
});

test("It goes without a trace", async () => {
  await run("openstack", ["coe", "cluster", "delete", "kim"], { env: kim.env });
  await eventually("no cluster", 180, async () => {
    const left = await as<unknown[]>(kim, "coe", "cluster", "list");
    return left.length === 0;
  });
  const { items } = await kubectlJson("get", "cluster,machinedeployment", "-n", await clusters());
  assert.deepEqual(items, []);
});
