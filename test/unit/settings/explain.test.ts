import assert from "node:assert/strict";
import { test } from "node:test";
import { schemaErrors } from "../../../settings/explain";

const errors = (settings: object) =>
  schemaErrors({ footprint: "base", domain: "cloud.example.org", ...settings }).map((error) =>
    error.replace(/^genestack:/, ""),
  );

const certificate = (certificate: unknown) => ({ gateway: { certificate } });
const patch = (patch: unknown) => ({ glance: { patches: [{ target: { kind: "Deployment" }, patch }] } });
const s3 = { type: "s3", endpoint: "https://s3.example.org", bucket: "backups", secret: "s3" };

test("a misspelled key in any variant is named with its fix, and no other key is blamed", () => {
  for (const valid of [
    certificate({ secret: "tls" }),
    certificate({ issuer: "site", kind: "Issuer" }),
    certificate({ acme: { email: "ops@example.org" } }),
    certificate({ authority: { secret: "ca" } }),
    { gateway: { name: "shared", namespace: "ingress", listener: "https" } },
    { internalTls: { issuer: "site" } },
    { backup: { target: s3 } },
    patch([{ op: "move", from: "/a", path: "/b" }]),
  ]) {
    assert.deepEqual(errors(valid), []);
    const json = JSON.stringify(valid);
    // Without its discriminator, an object has no variant.
    for (const [, key] of json.matchAll(/"(?!type"|op")(\w+)":/g)) {
      const found = errors(JSON.parse(json.replace(`"${key}":`, `"${key}x":`)));
      assert.match(found.at(-1)!, new RegExp(`${key}x: unknown key, did you mean "${key}"`));
      for (const error of found.slice(0, -1)) assert.match(error, new RegExp(`\\.${key}: is missing`));
    }
  }
});

const certificateForms = "a map with secret, a map with issuer, a map with acme, or a map with authority";

for (const [settings, message] of [
  [certificate("tls"), `gateway.certificate: is "tls", must be ${certificateForms}`],
  [
    certificate({ secret: "tls", issuer: "site" }),
    `gateway.certificate: is a map with secret and issuer, must be ${certificateForms}`,
  ],
  [
    certificate({ pem: "PRIVATE KEY" }),
    `gateway.certificate: is a map with pem, must be ${certificateForms}`,
  ],
  [
    certificate({ acme: { email: "ops" } }),
    'gateway.certificate.acme.email: is "ops", must be an email address',
  ],
  [{ internalTls: "maybe" }, 'internalTls: is "maybe", must be true, false, or a map with issuer'],
  [{ nova: { compute: { driver: "kvm" } } }, 'nova.compute.driver: is "kvm", must be one of fake, libvirt'],
  [{ backup: { target: { bucket: "a" } } }, "backup.target.type: is missing, must be one of volume, s3"],
  [
    { backup: { target: { ...s3, endpoint: "s3" } } },
    'backup.target.endpoint: is "s3", must be a URL such as https://example.org',
  ],
  [{ containers: { autoscaleAt: 0 } }, "containers.autoscaleAt: is 0, must be at least 1"],
  [{ restore: { services: [] } }, "restore.services: is [], must be non-empty"],
  [
    patch("spec: {}"),
    'glance.patches.0.patch: is "spec: {}", must be a map or a list; remove the | or the quotes',
  ],
  [
    { keystone: { domains: { corp: { ldap: { url: "ldaps://ldap.example.org", suffix: null } } } } },
    "keystone.domains.corp.ldap.suffix: is null, must be a string, a number, true, false, or a list",
  ],
] as const)
  test(`one mistake gives one error: ${message}`, () => assert.deepEqual(errors(settings), [message]));

test("every setting with labels refuses those that Kubernetes would reject halfway through an update", () => {
  const places = (labels: object) => [
    { nodes: { compute: { labels } } },
    { neutron: { nodes: labels } },
    { neutron: { gateways: labels } },
    { nova: { compute: { driver: "libvirt", nodes: labels } } },
    { nova: { computeGroups: { pinned: { label: labels } } } },
    { cinder: { backends: { local: { type: "lvm", volumeGroup: "cinder", nodes: labels } } } },
  ];
  for (const settings of places({ "node-role.kubernetes.io/worker": "" }))
    assert.deepEqual(errors(settings), []);
  for (const settings of places({ "rack=1": "" }))
    assert.match(errors(settings).join(), /rack=1: its name must be a Kubernetes key/);
  for (const settings of places({ rack: "row 1" }))
    assert.match(errors(settings).join(), /rack: is "row 1", must be up to 63 letters/);
});
