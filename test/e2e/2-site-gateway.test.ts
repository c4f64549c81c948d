// @needs cloud
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { rejectionOf } from "../../components/checks/gateway-routes";
import { readSiteGateway } from "../../components/live/gateway";
import { connect } from "../../lib/kube/client";
import { attempt, run } from "../../lib/run";
import { gatewayClass } from "../../settings/gateway";
import { startApiServer } from "../support/api-server";
import { endpoints, eventually, kubectl, kubectlJson, namespace, pulumi } from "../support/cloud";

/* The preflight's view of a Gateway that the stack does not manage, against a real controller and API server. */

const apiVersion = "gateway.networking.k8s.io/v1";
const site = { name: "shared", namespace: "site-gateway-test" };
const labels = { "genestack.io/test": "site-gateway" };

const all = { namespaces: { from: "All" } };
const selecting = (selector) => ({ allowedRoutes: { namespaces: { from: "Selector", selector } } });
const listeners = {
  all: { allowedRoutes: all },
  default: {},
  "by-name": selecting({ matchLabels: { "kubernetes.io/metadata.name": namespace } }),
  "by-expression": selecting({
    matchExpressions: [{ key: "app.kubernetes.io/part-of", operator: "Exists" }],
  }),
  "other-label": selecting({ matchLabels: { team: "web" } }),
  wildcard: { allowedRoutes: all, hostname: "*.example.org" },
  exact: { allowedRoutes: all, hostname: "api.cloud.example.org" },
  "other-domain": { allowedRoutes: all, hostname: "*.loud.example.org" },
  "grpc-only": { allowedRoutes: { ...all, kinds: [{ kind: "GRPCRoute" }] } },
  tcp: { allowedRoutes: all, protocol: "TCP" },
};

const route = (sectionName) => ({
  apiVersion,
  kind: "HTTPRoute",
  metadata: { name: `site-${sectionName}`, namespace, labels },
  spec: {
    parentRefs: [{ ...site, sectionName }],
    hostnames: ["api.cloud.example.org"],
    rules: [{ backendRefs: [{ name: "keystone-api", port: 5000 }], timeouts: { request: "0s" } }],
  },
});

const applying = (...items) => ({ input: JSON.stringify({ apiVersion: "v1", kind: "List", items }) });
const apply = ["apply", "--server-side", "--filename=-"];

before(async () => {
  const gateway = {
    apiVersion,
    kind: "Gateway",
    metadata: site,
    spec: {
      gatewayClassName: gatewayClass,
      listeners: Object.entries(listeners).map(([name, fields], index) => ({
        name,
        protocol: "HTTP",
        port: 18100 + index,
        ...fields,
      })),
    },
  };
  await kubectl("create", "namespace", site.namespace);
  await run("kubectl", apply, applying(gateway));
});

after(async () => {
  await kubectl("delete", "httproutes", "-n", namespace, "-l", "genestack.io/test=site-gateway");
  await kubectl("delete", "namespace", site.namespace, "--ignore-not-found");
});

test("The preflight predicts which listeners Envoy Gateway attaches a route to", async () => {
  const names = [...Object.keys(listeners), "missing"];
  await run("kubectl", apply, applying(...names.map(route)));
  const parents = await readSiteGateway(connect());
  const accepted = [];
  for (const name of names) {
    const { status } = await eventually(`the status of site-${name}`, 90, async () => {
      const found = await kubectlJson("get", "httproute", `site-${name}`, "-n", namespace);
      return found.status?.parents[0]?.conditions.find(({ type }) => type === "Accepted");
    });
    if (status === "True") accepted.push(name);
  }
  assert.deepEqual(accepted, ["all", "by-name", "by-expression", "wildcard", "exact"]);
  assert.deepEqual(
    names.filter((name) => !rejectionOf(route(name), parents)),
    accepted,
  );
});

test("An update stops before it moves the endpoints to a Gateway that would not serve them", async () => {
  const mistyped = { "genestack:gateway": { ...site, name: "shard" } };
  const refused = await pulumi(["up", "--yes", "--skip-preview"], mistyped);
  assert.notEqual(refused.code, 0);
  assert.match(
    refused.stdout,
    /Gateway site-gateway-test\/shard does not exist, so \S+ and \d+ more would be/,
  );
  assert.equal((await fetch((await endpoints()).keystone!)).status, 200);
});

test("The preview refuses a Gateway whose controller the update would uninstall", async () => {
  const ofOwnClass = await pulumi(["preview"], { "genestack:gateway": { ...site, listener: "all" } });
  assert.notEqual(ofOwnClass.code, 0);
  assert.match(ofOwnClass.stdout, /Envoy Gateway, which this update would uninstall/);
});

test("A Gateway of another controller that admits the routes passes the preview", async () => {
  const other = { ...site, name: "other" };
  const spec = {
    gatewayClassName: "other",
    listeners: [{ name: "http", protocol: "HTTP", port: 80, allowedRoutes: all }],
  };
  await run("kubectl", apply, applying({ apiVersion, kind: "Gateway", metadata: other, spec }));
  const { code, stdout } = await pulumi(["preview"], { "genestack:gateway": other });
  assert.equal(code, 0, stdout);
  assert.doesNotMatch(stdout, /would be unreachable/);
});

test("An update stops before it switches to a missing certificate, or to an issuer without a CA", async (context) => {
  const name = "site-gateway-test";
  const issuer = { apiVersion: "cert-manager.io/v1", kind: "ClusterIssuer", metadata: { name } };
  await run("kubectl", apply, applying({ ...issuer, spec: { selfSigned: {} } }));
  context.after(() => kubectl("delete", "clusterissuer", name));
  const { code, stdout } = await pulumi(["up", "--yes", "--skip-preview"], {
    "genestack:gateway": { certificate: { secret: "mistyped" } },
    "genestack:internalTls": { issuer: name },
  });
  assert.notEqual(code, 0);
  assert.match(stdout, /fails its checks[^]*has no Secret mistyped/);
  assert.match(stdout, /fails its checks[^]*signs each certificate with its own key/);
  assert.equal((await fetch((await endpoints()).keystone!)).status, 200);
});

test("The preflight detects an HTTPRoute CRD without timeouts, with which the API server refuses the routes", async (context) => {
  assert.equal((await readSiteGateway(connect())).hasTimeouts, true);
  const folder = mkdtempSync(join(tmpdir(), "genestack-gateway-"));
  const other = await startApiServer(folder);
  context.after(() => {
    other.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  const onOther = ["--kubeconfig", other.kubeconfig, ...apply];
  for (const resource of ["gateways", "httproutes"]) {
    const crd = await kubectlJson("get", "crd", `${resource}.gateway.networking.k8s.io`);
    const { name, annotations } = crd.metadata;
    for (const { schema } of crd.spec.versions)
      delete schema.openAPIV3Schema.properties.spec.properties.rules?.items.properties.timeouts;
    await run("kubectl", onOther, applying({ ...crd, metadata: { name, annotations }, status: undefined }));
    await other.kubectl("wait", "--for=condition=Established", `crd/${name}`);
  }
  const { hasTimeouts, hasBackendTls } = await readSiteGateway(connect([`--kubeconfig=${other.kubeconfig}`]));
  assert.deepEqual({ hasTimeouts, hasBackendTls }, { hasTimeouts: false, hasBackendTls: false });
  await other.kubectl("create", "namespace", namespace);
  const { stderr } = await attempt("kubectl", [...onOther, "--validate=false"], applying(route("all")));
  assert.match(stderr, /timeouts: field not declared in schema/);
});
