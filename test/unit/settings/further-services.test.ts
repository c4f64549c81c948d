import assert from "node:assert/strict";
import { test } from "node:test";
import { ownConfiguration } from "../../../cli/config/own-config";
import { versions } from "../../../releases/versions";
import { footprintOf } from "../../../settings/footprints";
import { imagesOf } from "../../../settings/images";
import { cloudSettings } from "../../../settings/read";
import { serviceNames, type SettingsInput } from "../../../settings/schema";
import { checkTogether } from "../../../settings/together";

function accept(given: Partial<SettingsInput>) {
  const settings = cloudSettings({
    footprint: "aio",
    domain: "cloud.example.org",
    services: serviceNames,
    imageRegistry: "own",
    ...given,
  });
  checkTogether(settings, footprintOf(settings));
  return settings;
}

const pool = { start: "10.1.0.10", end: "10.1.0.99" };
const network = { physicalNetwork: "physnet1", subnet: "10.1.0.0/24", gateway: "10.1.0.1", pool };
const wired = (over: object) => ({ ironic: { network: { ...network, ...over } } });
const octavia = { amphora: {} };

const refused: [string, Partial<SettingsInput>, RegExp][] = [
  ["amphorae without an image", { octavia, imageRegistry: "" }, /no public registry.*images push/s],
  ["amphorae that cannot boot", { octavia, nova: { compute: { driver: "fake" } } }, /needs real instances/],
  ["a small management network", { octavia: { amphora: { subnet: "10.0.0.0/26" } } }, /\/24 or shorter/],
  ["a subnet by the address of a host", wired({ subnet: "10.1.0.1/24" }), /an IPv4 network address/],
  ["a gateway in the pool", wired({ gateway: "10.1.0.10" }), /outside the pool/],
  ["a pool beyond the subnet", wired({ pool: { ...pool, end: "10.1.0.255" } }), /in its subnet/],
  ["an unknown physical network", wired({ physicalNetwork: "rack" }), /providerNetworks\.rack/],
  ["a VLAN where there are none", wired({ vlan: 7 }), /has no VLANs/],
  [
    "a kernel by its name",
    { ironic: { agent: { kernel: "vmlinuz", ramdisk: "http://a/b" } } },
    /kernel.*URL/,
  ],
  [
    "a second default pool",
    { designate: { pools: { default: { nameServers: ["ns.org"] } } } },
    /not default/,
  ],
];

for (const [what, given, message] of refused)
  test(`Refused: ${what}`, () => assert.throws(() => accept(given), message));

test("The disk of amphorae is an image of those stacks only that have some", () => {
  assert.ok(imagesOf(accept({ octavia })).includes("own/amphora:16.0"));
  assert.ok(!imagesOf(accept(wired({}))).includes("own/amphora:16.0"));
});

test("`genestack config` finds the defaults of every service by its name", async () => {
  for (const [service, release] of Object.entries(versions)) {
    const configuration = await ownConfiguration({ known: { service }, release } as never);
    assert.ok(Object.keys(configuration).length > 0, service);
    assert.doesNotMatch(JSON.stringify(configuration), /undefined/, service);
  }
});
