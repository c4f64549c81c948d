import assert from "node:assert/strict";
import { test } from "node:test";
import { versions } from "../../../releases/versions";
import { imageOf, imagesOf, releaseOf } from "../../../settings/images";
import { cloudSettings } from "../../../settings/read";
import { serviceNames } from "../../../settings/schema";

const read = (given: object) => cloudSettings({ footprint: "base", domain: "cloud.example.org", ...given });

test("Without genestack:release, each service has its default release", () => {
  for (const release of [undefined, null, ""]) {
    const settings = read({ release });
    for (const service of serviceNames) assert.equal(releaseOf(settings, service), versions[service]);
  }
});

test("genestack:release applies to each service without a release of its own", () => {
  const settings = read({
    release: 2026.1,
    imageRegistry: "registry.example.org",
    nova: { release: "2025.1" },
  });
  for (const service of serviceNames)
    assert.equal(releaseOf(settings, service), service === "nova" ? "2025.1" : "2026.1");
  assert.match(imageOf(settings, "keystone"), /:2026\.1$/);
});

test("With published images, Skyline stays on 2025.1 in a cloud of 2026.1", () => {
  const settings = read({ release: "2026.1" });
  for (const service of serviceNames)
    assert.equal(releaseOf(settings, service), service === "skyline" ? "2025.1" : "2026.1");
  assert.equal(imageOf(settings, "skyline"), "ghcr.io/rackerlabs/genestack-images/skyline:2025.1-latest");
  for (const skyline of [{ release: "2026.1" }, { image: "registry.example.org/skyline:1" }])
    assert.equal(releaseOf(read({ release: "2026.1", skyline }), "skyline"), "2026.1");
});

test("The published libvirt follows Nova's release from 2025.2 on, unless the stack names an image", () => {
  const libvirt = (given: object) => imagesOf(read(given)).filter((image) => image.includes("/libvirt:"));
  const frozen = "docker.io/openstackhelm/libvirt:2024.1-ubuntu_jammy";
  const release = "2026.1";
  assert.deepEqual(libvirt({ release }), ["quay.io/airshipit/libvirt:2026.1-ubuntu_noble"]);
  assert.deepEqual(libvirt({ release, nova: { release: "2025.1" } }), [frozen]);
  assert.deepEqual(libvirt({ release, nova: { compute: { driver: "libvirt", image: frozen } } }), [frozen]);
  assert.deepEqual(libvirt({ release, imageRegistry: "example.org" }), ["example.org/libvirt:11.3"]);
});

test("A malformed release is refused with its key", () => {
  for (const release of ["epoxy", "2025", "2025.3", "2025.10", ["2025.1"]])
    assert.throws(() => read({ release }), /genestack:release: is /);
});

test("Options are checked against genestack:release", () => {
  // New in 2025.1.
  const config = { "nova.conf": { quota: { unified_limits_resource_strategy: "ignore" } } };
  for (const nova of [{ config }, { computeGroups: { gpu: { label: { gpu: "true" }, config } } }]) {
    assert.throws(() => read({ nova }), /unified_limits_resource_strategy/);
    assert.doesNotThrow(() => read({ nova, release: "2025.1" }));
  }
});
