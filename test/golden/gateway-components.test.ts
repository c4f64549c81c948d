import assert from "node:assert/strict";
import { test } from "node:test";
import type { Patch } from "../../components/chart";
import {
  clientPolicy,
  EnvoyGateway,
  type EnvoyGatewayArgs,
  Gateway,
  Issuer,
} from "../../components/infrastructure";
import { readSettings } from "../../settings/read";
import { record } from "../unit/infrastructure/record";

const reference = { name: "gateway", namespace: "openstack" };
const placement = {
  nodeSelector: { role: "control" },
  tolerations: [{ key: "dedicated", operator: "Exists" }],
};

const gatewayWith = (patches: Patch[]) =>
  record((opts) => {
    const args = {
      namespace: "openstack",
      class: "genestack",
      domain: "cloud.example.org",
      hosts: ["identity.cloud.example.org"],
      certificate: { issuer: "ca", kind: "Issuer" as const },
      policies: { "gateway-clients": clientPolicy(reference) },
      patches,
    };
    new Gateway("gateway", args, opts);
  });

test("patches change or delete the Gateway's objects and policies", async () => {
  const { named, registrations } = await gatewayWith([
    { target: { kind: "Certificate" }, patch: { spec: { duration: "48h" } } },
    { target: { kind: "ClientTrafficPolicy" }, patch: { spec: { tls: { minVersion: "1.3" } } } },
    { target: { kind: "HTTPRoute" }, patch: { $patch: "delete" } },
  ]);
  assert.equal(named("gateway-certificate").inputs.spec.duration, "48h");
  assert.deepEqual(named("gateway-clients").inputs.spec.tls, { minVersion: "1.3" });
  assert.ok(!registrations.some(({ name }) => name === "gateway-redirect"));
});

test("the PROXY protocol is accepted only where it is set", () => {
  assert.equal(clientPolicy(reference).spec.proxyProtocol, undefined);
  assert.deepEqual(clientPolicy(reference, { proxyProtocol: true }).spec.proxyProtocol, { optional: true });
});

async function chartValues(given: Partial<EnvoyGatewayArgs>) {
  const args = {
    namespace: "operators",
    images: { controller: "controller", proxy: "envoy" },
    replicas: 1,
    proxies: { min: 1, max: 2 },
    ...given,
  };
  const unused = {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: "a.b" },
  };
  const { charts } = await record((opts) => new EnvoyGateway("genestack", args, opts), {
    render: ({ path }) => (path.includes("crds") ? [unused] : []),
  });
  const { values } = charts.find(({ path }) => path.includes("gateway-helm"))!;
  return {
    domain: values.kubernetesClusterDomain,
    shutdown: values.config.envoyGateway.envoyProxy.shutdown,
    ...values.config.envoyGateway.envoyProxy.provider.kubernetes,
  };
}

test("Envoy's Service preserves the client's address by default", async () => {
  const { envoyService } = await chartValues({});
  assert.deepEqual(envoyService, { type: "LoadBalancer", externalTrafficPolicy: "Local" });
});

test("A terminating Envoy stays ready until the load balancer has removed its node", async () => {
  const { shutdown } = await chartValues({});
  assert.deepEqual(shutdown, { healthCheckFailureDelay: "30s", minDrainDuration: "30s" });
});

test("Envoy scales down only after an hour of low load", async () => {
  const { envoyHpa } = await chartValues({});
  assert.equal(envoyHpa.behavior.scaleDown.stabilizationWindowSeconds, 3600);
});

const timeout = { timeoutSeconds: 10 };
const probes = { startupProbe: timeout, readinessProbe: timeout, livenessProbe: timeout };

test("A patch of Envoy's containers keeps the probe timeouts that it does not override", async () => {
  const sidecar = { name: "logs", image: "logs:1" };
  const containers = [sidecar, { name: "envoy", livenessProbe: null, readinessProbe: { periodSeconds: 2 } }];
  const { envoyDeployment } = await chartValues({
    deploymentPatch: { spec: { template: { spec: { containers } } } },
  });
  assert.deepEqual(envoyDeployment.patch.value.spec.template.spec.containers, [
    { name: "envoy", ...probes, livenessProbe: null, readinessProbe: { ...timeout, periodSeconds: 2 } },
    { name: "shutdown-manager", ...probes },
    sidecar,
  ]);
});

test("Envoy gets the cluster domain, placement and patches, and keeps its priority and tolerations", async () => {
  const servicePatch = { metadata: { annotations: { "metallb.io/address-pool": "public" } } };
  const { domain, envoyService, envoyDeployment } = await chartValues({
    clusterDomain: "k8s.example",
    placement,
    priorityClassName: "high",
    externalTrafficPolicy: "Cluster",
    servicePatch,
    deploymentPatch: { spec: { template: { spec: { dnsPolicy: "Default" } } } },
  });
  assert.equal(domain, "k8s.example");
  assert.deepEqual([envoyService.externalTrafficPolicy, envoyService.patch.value], ["Cluster", servicePatch]);
  assert.deepEqual(envoyDeployment.patch.value.spec.template.spec, {
    priorityClassName: "high",
    dnsPolicy: "Default",
    containers: [
      { name: "envoy", ...probes },
      { name: "shutdown-manager", ...probes },
    ],
  });
  assert.deepEqual(envoyDeployment.pod.nodeSelector, placement.nodeSelector);
  assert.deepEqual(
    envoyDeployment.pod.tolerations.map(({ key }: { key: string }) => key),
    ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable", "dedicated"],
  );
});

test("HTTP-01 solver pods get the placement, and no pod template without one", async () => {
  const template = async (given: object) => {
    const args = {
      namespace: "openstack",
      gateway: reference,
      acme: { server: "https://ca.example" },
      ...given,
    };
    const { named } = await record((opts) => new Issuer("acme", args, opts));
    return named("acme-issuer").inputs.spec.acme.solvers[0].http01.gatewayHTTPRoute.podTemplate;
  };
  assert.deepEqual(await template({ placement }), { spec: placement });
  assert.equal(await template({ placement: {} }), undefined);
});

const read = (gateway: object) =>
  readSettings({
    "genestack:footprint": "aio",
    "genestack:domain": "cloud.example.org",
    "genestack:gateway": JSON.stringify({ certificate: { secret: "tls" }, ...gateway }),
  }).gateway;

test("A malformed pod template in Envoy's patch is refused with its key", () => {
  const withPod = (spec: unknown) => () => read({ envoy: { deployment: { spec: { template: { spec } } } } });
  assert.throws(
    withPod({ containers: { name: "envoy" } }),
    /template\.spec\.containers: .*must be of type array/,
  );
  assert.throws(withPod({ containers: [null] }), /containers\.0: is null, must be of type object/);
  assert.throws(withPod("envoy"), /template\.spec: is "envoy", must be of type object/);
  assert.doesNotThrow(withPod({ containers: [{ name: "envoy" }], dnsPolicy: "Default" }));
});

test("settings of Envoy Gateway are refused together with another GatewayClass", () => {
  assert.deepEqual(read({ proxyProtocol: true }), { certificate: { secret: "tls" }, proxyProtocol: true });
  assert.throws(
    () => read({ class: "cilium", proxyProtocol: true }),
    /proxyProtocol.*omitted when class is set/,
  );
  assert.throws(() => read({ envoy: { service: { annotations: {} } } }), /annotations/);
});

// Last: a constructor that throws leaves a registration pending, which would disturb later recordings.
test("a patch that matches nothing, or deletes the Gateway, is an error", async () => {
  await assert.rejects(
    gatewayWith([{ target: { kind: "Service" }, patch: {} }]),
    /patch 1 matches no object/,
  );
  const deletion = { target: { kind: "Gateway" }, patch: { $patch: "delete" } };
  await assert.rejects(gatewayWith([deletion]), /deletes the Gateway openstack\/gateway/);
});
