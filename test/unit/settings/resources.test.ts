import assert from "node:assert/strict";
import { test } from "node:test";
import { resourceChangesIn, resourceText } from "../../../cli/plan/resources";
import { footprints } from "../../../settings/footprints";
import { cloudSettings } from "../../../settings/read";
import { checkTogether } from "../../../settings/together";

function read(resources: object, others = {}) {
  const settings = cloudSettings({ footprint: "aio", domain: "cloud.example.org", resources, ...others });
  checkTogether(settings, footprints.aio);
  return settings.resources;
}

const small = { vcpus: 1, ram: 512, disk: 1 };
const image = (fields: object) => ({
  images: { a: { url: "https://example.org/a.qcow2", checksum: `sha256:${"0".repeat(64)}`, ...fields } },
});
const network = { physicalNetwork: "physnet1" };
const subnet = (fields: object, others = {}) => ({
  networks: { a: { ...network, subnets: { a: { cidr: "10.0.0.0/24", ...fields }, ...others } } },
});
const pool = (start: string, end: string) => ({ allocationPools: [{ start, end }] });
const zone = (availabilityZone: string) => ({ availabilityZone, hosts: ["node"] });

const mistakes: [object, RegExp][] = [
  [{ flavors: { a: { ...small, ram: 0 } } }, /flavors.a.ram: is 0, must be at least 1/],
  [{ flavors: { a: { ...small, vcpu: 1 } } }, /unknown key.*vcpus/],
  [{ flavors: { "a ": small } }, /spaces at its ends/],
  [{ flavors: { a: small, A: small } }, /only by case/],
  [image({ checksum: "md5:00" }), /sha256: or sha512:/],
  [image({ url: "file:///etc/passwd" }), /HTTP or HTTPS URL/],
  [image({ url: "https://a:b@example.org/a" }), /without credentials/],
  [image({ url: "https://example.org/a.raw.xz" }), /uncompressed/],
  [image({ properties: { owner: "x" } }), /not a field of the image/],
  [image({ properties: { os_version: 22.1 } }), /os_version: is 22.1/],
  [image({ properties: { built: "2026-12-01 00:00:00 +0000 UTC" } }), /built: .* must be quoted/],
  [{ networks: { a: { physicalNetwork: "physnet2" } } }, /has no physnet2/],
  [{ networks: { a: { ...network, vlan: 5 } } }, /physnet1.vlans first/],
  [{ networks: { a: network, b: network } }, /same physical network and VLAN as a/],
  [subnet({ cidr: "10.0.0.1/24" }), /must be a network address/],
  [subnet({ cidr: "ten" }), /cidr: is "ten"/],
  [subnet({ gateway: "ten" }), /an IP address, or none/],
  [subnet({ gateway: "10.0.1.1" }), /host address in 10.0.0.0\/24/],
  [subnet({ gateway: "::a00:1" }), /gateway: is "::a00:1"/],
  [subnet(pool("ten", "10.0.0.5")), /start: is "ten"/],
  [subnet(pool("10.0.0.9", "10.0.0.5")), /ascending/],
  [subnet(pool("10.0.0.1", "10.0.0.5")), /contain the gateway/],
  [subnet({}, { b: { cidr: "10.0.0.128/25" } }), /must not overlap/],
  [{ volumeTypes: { a: { backend: "ceph" } } }, /no backend ceph/],
  [{ volumeTypes: { files: { backend: "files" } } }, /already has its own type/],
  [{ aggregates: { a: zone("one"), b: zone("two") } }, /node is already in the availability zone one/],
  [{ projects: { a: { quotas: { compute: { core: 1 } } } } }, /unknown key.*cores/],
];
for (const [resources, message] of mistakes)
  test(`Refused: ${message.source}`, () => assert.throws(() => read(resources), message));

test("A kind needs its service", () =>
  assert.throws(() => read({ flavors: {} }, { services: ["keystone"] }), /flavors: needs nova/));

test("Dual-stack networks and numbers in quotes are accepted", () => {
  const v6 = { cidr: "2001:db8::/64", gateway: "none", ...pool("2001:db8::1", "2001:db8::ff") };
  assert.equal(read(subnet({}, { v6 })).networks!.a!.subnets.v6!.dhcp, true);
  assert.equal(read({ flavors: { a: { ...small, ram: "512" } } }).flavors!.a!.ram, 512);
});

test("2,000 flavors fit, and more than a ConfigMap holds are refused", () => {
  const flavors = (length: number) =>
    Object.fromEntries(Array.from({ length }, (_, index) => [`f${index}`, small]));
  assert.doesNotThrow(() => read({ flavors: flavors(2000) }));
  assert.throws(() => read({ flavors: flavors(9000) }), /exceeds 800 KiB/);
});

test("The plan tells deletions from resources that are no longer managed", () => {
  const configMap = (resources: object): any => ({
    kind: "ConfigMap",
    data: { "resources.json": JSON.stringify(read(resources)) },
  });
  const before = configMap({
    flavors: { a: small, b: small, same: small },
    projects: { p: {} },
    ...image({}),
  });
  const after = configMap({ flavors: { a: { ...small, ram: 1024 }, c: small, same: small }, projects: {} });
  assert.deepEqual(resourceChangesIn({ before, after }).map(resourceText), [
    "flavor a: ram 512 -> 1024",
    "flavor b: delete, unless it is in use",
    "flavor c: create",
    "image a: keep, but no longer manage",
    "project p: keep, but no longer manage",
  ]);
});
