import assert from "node:assert/strict";
import { test } from "node:test";
import { addresses } from "../../settings/addresses";
import { defaultServices } from "../../settings/schema";
import { objectsOf, previewSteps, type Step, withoutInternalTls } from "../support/preview";

const previewWith = (gateway: object) =>
  previewSteps("base", { ...withoutInternalTls, "genestack:gateway": gateway });

/** The objects of a preview, by their kind. */
function objectsIn(steps: Step[]) {
  const found = objectsOf(steps).map(({ object }) => object);
  return (kind: string) => found.filter((object) => object.kind === kind);
}

test("A gateway of a class leads to each service under its name, by HTTPS alone", async () => {
  const found = objectsIn(await previewWith({ class: "public", certificate: { issuer: "letsencrypt" } }));
  const [gateway, ...others] = found("Gateway");
  assert.deepEqual(others, []);
  assert.equal(gateway!.spec.gatewayClassName, "public");
  const services = new Map(found("Service").map(({ metadata, spec }) => [metadata.name, spec.ports]));
  const [redirects, routes] = [true, false].map((redirect) =>
    found("HTTPRoute").filter(({ spec }) => (spec.rules[0].backendRefs === undefined) === redirect),
  );
  assert.deepEqual(
    redirects!.map(({ spec }) => spec.parentRefs[0].sectionName),
    ["http"],
  );
  for (const { spec } of routes!) {
    assert.deepEqual(spec.parentRefs, [{ name: "gateway", namespace: "openstack", sectionName: "https" }]);
    const [{ name, port }] = spec.rules[0].backendRefs;
    assert.ok(
      services.get(name)?.some((one: { port: number }) => one.port === port),
      name,
    );
  }
  const hosts = routes!.flatMap(({ spec }) => spec.hostnames);
  assert.ok(hosts.includes("identity.cloud.example.org") && hosts.includes("novnc.cloud.example.org"));
  const [certificate] = found("Certificate");
  assert.deepEqual(new Set(certificate!.spec.dnsNames), new Set(hosts));
  assert.equal(certificate!.spec.secretName, gateway!.spec.listeners[1].tls.certificateRefs[0].name);
});

test("Routes attach to a gateway that is there", async () => {
  const found = objectsIn(await previewWith({ name: "shared", namespace: "infra" }));
  assert.deepEqual([found("Gateway"), found("Certificate")], [[], []]);
  const routes = found("HTTPRoute");
  assert.ok(routes.length > 10);
  for (const { spec } of routes) assert.deepEqual(spec.parentRefs, [{ name: "shared", namespace: "infra" }]);
});

test("Without a class Envoy Gateway is installed, with the definitions that it needs", async () => {
  const steps = await previewWith({ certificate: { secret: "cloud-tls" } });
  const found = objectsIn(steps);
  const [gatewayClass] = found("GatewayClass");
  const [gateway] = found("Gateway");
  assert.equal(gateway!.spec.gatewayClassName, gatewayClass!.metadata.name);
  assert.equal(gateway!.spec.listeners[1].tls.certificateRefs[0].name, "cloud-tls");
  const controller = found("Deployment").find(({ metadata }) => metadata.name === "envoy-gateway");
  assert.equal(controller!.spec.replicas, 2);
  const [config] = found("ConfigMap").filter(({ metadata }) => metadata.name === "envoy-gateway-config");
  assert.ok(config!.data["envoy-gateway.yaml"].includes(gatewayClass!.spec.controllerName));
  const defined = found("CustomResourceDefinition").map(({ spec }) => `${spec.group}/${spec.names.kind}`);
  for (const kind of ["Gateway", "GatewayClass", "HTTPRoute"])
    assert.ok(defined.includes(`gateway.networking.k8s.io/${kind}`), kind);
  assert.ok(defined.includes("gateway.envoyproxy.io/ClientTrafficPolicy"));
  const goes = steps.filter(({ newState }) => !newState?.retainOnDelete).map(({ urn }) => urn);
  assert.deepEqual(
    goes.filter((urn) => /CustomResourceDefinition\/.*\.gateway\.networking\.k8s\.io$/.test(urn)),
    [],
    "other gateways of the cluster would go with them",
  );
});

test("Certificates come by ACME, for names that pages or records of the DNS prove", async () => {
  const issuerWith = async (acme: object) => {
    const found = objectsIn(await previewWith({ certificate: { acme } }));
    const [certificate, ...others] = found("Certificate");
    assert.deepEqual(others, []);
    const [issuer] = found("Issuer");
    assert.deepEqual(certificate!.spec.issuerRef.name, issuer!.metadata.name);
    assert.deepEqual(
      found("Deployment")
        .map(({ metadata }) => metadata.name)
        .filter((name: string) => name.startsWith("cert-manager"))
        .sort(),
      ["cert-manager", "cert-manager-cainjector", "cert-manager-webhook"],
    );
    return issuer!.spec.acme;
  };
  const { server, solvers } = await issuerWith({});
  assert.equal(server, "https://acme-v02.api.letsencrypt.org/directory");
  const [{ parentRefs }] = solvers.map(({ http01 }: any) => http01.gatewayHTTPRoute);
  assert.deepEqual(parentRefs, [
    { kind: "Gateway", name: "gateway", namespace: "openstack", sectionName: "http" },
  ]);
  const dns = { cloudflare: { apiTokenSecretRef: { name: "cloudflare", key: "token" } } };
  const proven = await issuerWith({ server: "https://ca.example.org/acme", email: "a@example.org", dns });
  assert.deepEqual(
    [proven.server, proven.email, proven.solvers],
    ["https://ca.example.org/acme", "a@example.org", [{ dns01: dns }]],
  );
});

test("An authority is made, or taken from its Secret", async () => {
  const made = objectsIn(await previewWith({ certificate: { authority: {} } }));
  const [authority] = made("Certificate").filter(({ spec }) => spec.isCA);
  const issuers = made("Issuer").filter(({ spec }) => spec.ca);
  assert.deepEqual(
    issuers.map(({ spec }) => spec.ca.secretName),
    [authority!.spec.secretName],
  );
  const taken = objectsIn(await previewWith({ certificate: { authority: { secret: "corp-ca" } } }));
  assert.deepEqual(
    taken("Issuer").map(({ spec }) => spec),
    [{ ca: { secretName: "corp-ca" } }],
  );
});

test("Where the domain is an address, ports of the nodes lead to what clients use", async () => {
  const steps = await previewSteps("aio", { "genestack:domain": "172.30.0.1", "genestack:gateway": {} });
  const open = objectsIn(steps)("Service").filter(({ spec }) => spec.type === "NodePort");
  const expected = defaultServices.flatMap((service) =>
    Object.entries(addresses[service]).map(([workload, { nodePort }]) => [
      `${service}-${workload}`,
      nodePort,
    ]),
  );
  assert.deepEqual(
    Object.fromEntries(open.map(({ metadata, spec }) => [metadata.name, spec.ports[0].nodePort])),
    Object.fromEntries(expected),
  );
});
