import assert from "node:assert/strict";
import { test } from "node:test";
import { gatewayCaOf } from "../../components/install/gateway";
import { hasVolumeBackups } from "../../components/openstack/cinder/settings";
import { octaviaProviderOf } from "../../components/openstack/octavia/settings";
import { specOf } from "../../settings/footprints";
import { cloudSettings } from "../../settings/read";
import { serviceNames, type SettingsInput } from "../../settings/schema";

const settingsWith = (given: Partial<SettingsInput>) =>
  cloudSettings({
    footprint: "aio",
    domain: "cloud.example.org",
    services: serviceNames,
    imageRegistry: "own",
    ...given,
  });

test("The gateway's CA follows from the source of its certificate", () => {
  const pem = "-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n";
  const cases: [SettingsInput["gateway"], ReturnType<typeof gatewayCaOf>][] = [
    // The issued certificate's Secret, never the one with the CA's private key.
    [{ certificate: { authority: { secret: "root" } } }, { secret: "gateway-certificate" }],
    [{ certificate: { issuer: "vault" } }, { secret: "gateway-certificate", optional: true }],
    [{ certificate: { secret: "bought" } }, { secret: "bought", optional: true }],
    [{ certificate: { acme: { ca: pem } } }, { pem }],
    [{ certificate: { acme: {} } }, undefined],
    [{ name: "shared", namespace: "gateways" }, undefined],
  ];
  for (const [gateway, expected] of cases) assert.deepEqual(gatewayCaOf(settingsWith({ gateway })), expected);
});

test("Clusters use amphorae where they exist, OVN otherwise, and nothing without Octavia", () => {
  assert.equal(octaviaProviderOf(settingsWith({ octavia: { amphora: {} } })), "amphora");
  assert.equal(octaviaProviderOf(settingsWith({})), "ovn");
  assert.equal(octaviaProviderOf(settingsWith({ services: ["keystone"] })), undefined);
});

test("Volume backups need Cinder and a target, from the settings or the footprint", () => {
  const has = (given: Partial<SettingsInput>) => hasVolumeBackups(specOf(settingsWith(given)));
  assert.equal(has({}), true);
  assert.equal(has({ cinder: { backup: { type: "none" } } }), false);
  assert.equal(has({ services: ["keystone"] }), false);
});
