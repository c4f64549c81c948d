import assert from "node:assert/strict";
import { test } from "node:test";
import digests from "../../../releases/digests.json";
import { images, isPublished, monitorsImage, pinned, publishedAs } from "../../../releases/images";

test("A registry of one's own has one image for all services of a release, and one for Skyline", () => {
  const { openstack } = images("registry.example.org/cloud");
  assert.equal(openstack("nova", "2024.1"), "registry.example.org/cloud/openstack:2024.1");
  assert.equal(openstack("keystone", "2024.1"), openstack("nova", "2024.1"));
  assert.equal(openstack("skyline", "2024.2"), "registry.example.org/cloud/skyline:2024.2");
});

test("The public registries have an image for each service", () => {
  const openstack = (...image: Parameters<ReturnType<typeof images>["openstack"]>) =>
    images()
      .openstack(...image)
      .split("@")[0]!;
  // What openstack-helm names for each release.
  assert.equal(openstack("nova", "2024.1"), "quay.io/airshipit/nova:2024.1-ubuntu_jammy");
  assert.equal(openstack("nova", "2025.1"), "quay.io/airshipit/nova:2025.1-ubuntu_jammy");
  assert.equal(openstack("nova", "2025.2"), "quay.io/airshipit/nova:2025.2-ubuntu_noble");
  assert.equal(openstack("nova", "2026.2"), "quay.io/airshipit/nova:2026.2-ubuntu_resolute");
  assert.notEqual(openstack("keystone", "2024.1"), openstack("nova", "2024.1"));
  assert.match(openstack("skyline", "2024.2"), /\/skyline:2024\.2-latest$/);
  assert.match(openstack("octavia", "2024.1"), /^ghcr\.io\/rackerlabs\/.*\/octavia:2024\.1-latest$/);
});

test("A registry of one's own has OVN and Open vSwitch in one image, and names that say of what they are", () => {
  const own = images("registry.example.org");
  assert.equal(own.ovn, own.openvswitch);
  assert.equal(own.rabbitmqClusterOperator, "registry.example.org/rabbitmq-cluster-operator:2.22.1");
  for (const reference of Object.values(own).filter((one) => typeof one === "string"))
    assert.match(reference, /^registry\.example\.org\/[a-z-]+:[0-9.]+(-management)?$/);
});

test("A reference has the digest that is recorded for it, after its tag", () => {
  const reference = "registry.example.org/mariadb:11.8";
  assert.equal(pinned(reference), reference);
  const digest = `sha256:${"0f".repeat(32)}`;
  const recorded = digests as Record<string, string>;
  recorded[reference] = digest;
  try {
    assert.equal(pinned(reference), `${reference}@${digest}`);
    assert.equal(images("registry.example.org").mariadb, `${reference}@${digest}`);
  } finally {
    delete recorded[reference];
  }
});

test("The recorded digests are in order, each of a reference without one", () => {
  const references = Object.keys(digests);
  assert.deepEqual(references, [...references].sort());
  for (const [reference, digest] of Object.entries<string>(digests)) {
    assert.doesNotMatch(reference, /@/);
    assert.match(digest, /^sha256:[0-9a-f]{64}$/);
  }
});

test("A published image can stand in for one of a registry of one's own, but not for all services of a release", () => {
  assert.match(publishedAs("libvirt:11.3")!, /^docker\.io\/openstackhelm\/libvirt:2024\.1-ubuntu_jammy/);
  assert.match(publishedAs("skyline:2025.1")!, /\/skyline:2025\.1-latest/);
  assert.equal(publishedAs("skyline:2024.1"), undefined);
  assert.equal(publishedAs("openstack:2025.2"), undefined);
});

test("A release that no job built is not published; one that the table does not cover may be", () => {
  for (const release of ["2024.1", "2026.1"]) assert.equal(isPublished("skyline", release), false);
  assert.equal(isPublished("octavia", "2025.2"), false);
  for (const release of ["2024.2", "2025.1"]) assert.ok(isPublished("skyline", release));
  assert.ok(isPublished("nova", "2025.2"));
  assert.ok(isPublished("octavia", "2099.1"));
});

test("Where the usual publisher never built a release, another publisher's image is used", () => {
  const { openstack } = images();
  assert.equal(openstack("masakari", "2024.1"), "docker.io/openstackhelm/masakari:2024.1-ubuntu_jammy");
  assert.equal(openstack("masakari", "2025.1"), "quay.io/airshipit/masakari:2025.1-ubuntu_jammy");
  assert.equal(openstack("ceilometer", "2024.1"), "quay.io/airshipit/ceilometer:2024.1-ubuntu_jammy");
  assert.equal(openstack("freezer", "2025.2"), "quay.io/airshipit/freezer-api:2025.2-ubuntu_noble");
  assert.equal(monitorsImage("2024.2", ""), "docker.io/openstackhelm/masakari-monitors:2024.2-ubuntu_jammy");
});

test("Gnocchi has one image for every release", () => {
  for (const release of ["2024.1", "2099.1"])
    assert.equal(
      images().openstack("gnocchi", release),
      "ghcr.io/rackerlabs/genestack-images/gnocchi:4.7-latest",
    );
});
