import assert from "node:assert/strict";
import { before, test } from "node:test";
import type { KubeObject } from "../../components/chart";
import { serviceNames } from "../../settings/schema";
import { podsOf } from "../support/golden";
import { objectsOf, previewFromNothing, previewSteps } from "../support/preview";

const gateway = { certificate: { authority: {} } };

let objects: KubeObject[];
const found = (kind: string) => objects.filter((object) => object.kind === kind);
const certificates = () => new Map(found("Certificate").map(({ spec }) => [spec.secretName, spec]));

before(async () => {
  const steps = await previewSteps("base", { "genestack:gateway": gateway, "genestack:internalTls": "true" });
  objects = objectsOf(steps).map(({ object }) => object as KubeObject);
});

test("Every port of a service that anybody may call speaks TLS, with a certificate for its name", () => {
  const pods = podsOf(objects);
  const open = found("Service").filter(({ metadata, spec }) => {
    // OVN's databases have certificates of their own.
    const isOpenStack = metadata.labels?.["app.kubernetes.io/name"] !== "ovn";
    return isOpenStack && spec.ports.some(({ name }: { name: string }) => name === "api");
  });
  assert.ok(open.length > 12);
  for (const { metadata, spec } of open) {
    const [pod] = pods.filter(({ labels }) =>
      Object.entries(spec.selector).every(([name, value]) => labels[name] === value),
    );
    const proxy = pod!.containers.find(({ name }) => name === "proxy");
    assert.ok(
      proxy?.env.some(({ name }: { name: string }) => name === "TLS"),
      metadata.name,
    );
    const volume = pod!.spec.volumes.find(({ name }: { name: string }) => name === "certificate");
    assert.ok(
      certificates().get(volume.secret.secretName)?.dnsNames.includes(`${metadata.name}.openstack.svc`),
      metadata.name,
    );
  }
});

test("The gateway speaks TLS to every service that it leads to", () => {
  const routed = found("HTTPRoute").flatMap(({ spec }) =>
    (spec.rules[0].backendRefs ?? []).map(({ name }: { name: string }) => name),
  );
  const secured = found("BackendTLSPolicy").map(({ spec }) => spec.targetRefs[0].name);
  assert.deepEqual(secured.sort(), routed.sort());
  const defined = found("CustomResourceDefinition").map(({ spec }) => spec.names.kind);
  assert.ok(defined.includes("BackendTLSPolicy"));
});

test("No pod is told an address without TLS, and none on a compute node can read a key", () => {
  const files = found("ConfigMap").flatMap(({ data = {} }) => Object.entries(data));
  const readable = files.filter(([file]) => !file.endsWith(".py"));
  const plain = readable.flatMap(([file, text]) =>
    [...String(text).matchAll(/http:\/\/[a-z-]+\.openstack\.svc\S*/g)].map(([url]) => `${file}: ${url}`),
  );
  const variables = podsOf(objects).flatMap(({ title, containers }) =>
    containers.flatMap(({ env = [] }) =>
      env
        .filter(({ value = "" }: { value?: string }) => /http:\/\/[a-z-]+\.openstack\.svc/.test(value))
        .map(({ name }: { name: string }) => `${title}: ${name}`),
    ),
  );
  assert.deepEqual([...plain, ...variables], []);
  const servers = [...certificates()].filter(([, { dnsNames }]) => dnsNames).map(([secret]) => secret);
  for (const { title, object, spec } of podsOf(objects))
    if (object.kind === "DaemonSet")
      for (const { secret } of spec.volumes ?? [])
        assert.ok(!secret || !servers.includes(secret.secretName), `${title}: ${secret?.secretName}`);
});

test("Who names an issuer gets no cert-manager; an address as domain is refused", async () => {
  const steps = await previewSteps("base", { "genestack:internalTls": { issuer: "company" } });
  const named = objectsOf(steps).filter(({ object }) => object.kind === "Certificate");
  assert.ok(named.length > 10);
  for (const { object } of named)
    assert.deepEqual([object.spec.issuerRef.kind, object.spec.issuerRef.name], ["ClusterIssuer", "company"]);
  assert.ok(!objectsOf(steps).some(({ object }) => object.metadata.name === "cert-manager"));
  const refused = await previewFromNothing("base", [], {
    "genestack:domain": "10.1.2.3",
    "genestack:internalTls": "true",
  });
  assert.notEqual(refused.code, 0);
  assert.match(
    refused.stdout + refused.stderr,
    /internalTls needs hostnames, but genestack:domain is an IP address/,
  );
});

/** The sections that log in to Keystone without a CA. Heat's [trustee] uses that of [clients_keystone]. */
function untrustingSections(objects: Record<string, any>[]): string[] {
  const files = objects.flatMap(({ kind, data = {} }) =>
    kind === "ConfigMap" ? Object.entries<string>(data) : [],
  );
  const sections = files
    .filter(([file]) => /\.(conf|ini)$/.test(file))
    .flatMap(([file, text]) => text.split(/^(?=\[)/m).map((section) => `${file} ${section}`));
  const titles = sections
    .filter((section) => /^auth_url = https:/m.test(section) && !/^cafile = /m.test(section))
    .map((section) => section.split("\n")[0]!);
  return [...new Set(titles)].filter((title) => title !== "heat.conf [trustee]");
}

for (const release of ["", "2025.1", "2026.1"])
  test(`All services of ${release || "the default releases"} accept their TLS options, and trust the CA`, async () => {
    const steps = await previewSteps("base", {
      "genestack:gateway": gateway,
      "genestack:internalTls": true,
      "genestack:release": release,
      "genestack:services": serviceNames,
      "genestack:imageRegistry": "genestack.local",
      "genestack:database": { maxConnections: 2500 },
      "genestack:octavia": { amphora: {} },
    });
    assert.deepEqual(untrustingSections(objectsOf(steps).map(({ object }) => object)), []);
    const octavia = objectsOf(steps).find(({ object }) => object.data?.["octavia.conf"])!.object.data;
    // For the listeners' certificates in Barbican.
    assert.match(octavia["octavia.conf"], /^\[certificates\]\n(.+\n)*ca_certificates_file = /m);
    for (const { object } of objectsOf(steps).filter(({ object }) => object.kind === "Certificate"))
      assert.ok(object.spec.commonName ?? object.spec.dnsNames.length > 0, object.metadata.name);
    // Before 2025.1, Heat has no [ec2authtoken]: heat_cfn.py uses the service user's session.
    if (!release) return;
    const config = objectsOf(steps).find(({ object }) => object.data?.["heat.conf"])!.object.data[
      "heat.conf"
    ];
    assert.match(config, /^\[ec2authtoken\]\n(.+\n)*ca_?file = \/etc\/internal-tls\/ca\.crt$/m);
  });
