import assert from "node:assert/strict";
import { test } from "node:test";
import { advisories, supportWarnings } from "../../../components/checks/releases";
import { cloudSettings } from "../../../settings/read";
import { serviceNames } from "../../../settings/schema";
import { textOf } from "../../support/checks";

function warnings(given: object, today = "2026-12-01") {
  const settings = cloudSettings({
    footprint: "base",
    domain: "example.org",
    imageRegistry: "registry.example.org",
    services: ["keystone", "glance"],
    ...given,
  });
  return [...supportWarnings(settings, new Date(today)), ...advisories.run({}, { settings })].map(textOf);
}

test("A release gets a warning from the day after its maintenance ends", () => {
  assert.deepEqual(warnings({ release: "2025.1" }, "2026-10-02"), []);
  assert.match(warnings({ release: "2025.1" }, "2026-10-03").join(), /no longer gets security fixes/);
});

/** The lines of the warning about advisories. */
const open = (given: object): string[] =>
  warnings(given)
    .filter((warning) => warning.includes("advisories are open"))
    .flatMap((warning) => warning.split("\n  ").slice(1, -1));

test("By default, no advisory is open in any service of a release that this project builds", () => {
  for (const release of [undefined, "2025.1", "2026.1"])
    assert.deepEqual(open({ services: serviceNames, release }), []);
});

test("An advisory without a wrapper is named only for the releases whose package it affects", () => {
  const services = ["keystone", "neutron"];
  assert.deepEqual(open({ services, release: "2024.2" }), ["neutron: OSSA-2026-021"]);
  for (const release of ["2024.1", "2025.1"]) assert.deepEqual(open({ services, release }), []);
});

test("A setting that exposes an advisory gets it named, in a maintained release too", () => {
  const methods = (enabled_import_methods: string[]) => ({
    "glance-api.conf": { DEFAULT: { enabled_import_methods } },
  });
  assert.deepEqual(open({ glance: { webServers: [] } }), ["glance: OSSA-2026-004, OSSA-2026-038"]);
  const release = "2026.1";
  assert.deepEqual(open({ release, glance: { webServers: [] } }), ["glance: OSSA-2026-038"]);
  assert.deepEqual(open({ release, glance: { config: methods(["web-download"]) } }), [
    "glance: OSSA-2026-038",
  ]);
  assert.deepEqual(open({ release, glance: { webServers: [], config: methods(["glance-direct"]) } }), []);
  assert.deepEqual(open({ release: "2026.2", glance: { webServers: [] } }), []);
});

test("OSSA-2026-006 is named for airshipit's Skyline, but not for ours", () => {
  const given = { services: undefined, release: "2026.1" };
  const image = "quay.io/airshipit/skyline:2025.2-ubuntu_noble";
  assert.deepEqual(open({ ...given, skyline: { release: "2025.2", image } }), ["skyline: OSSA-2026-006"]);
  assert.deepEqual(open(given), []);
});

test("Images that this project did not build get one warning", () => {
  const firstLines = (given: object) =>
    warnings({ release: "2026.1", ...given }).map((warning) => warning.split("\n")[0]);
  const unknown = "the package versions in these images are unknown, so they may lack security fixes";
  assert.deepEqual(firstLines({ imageRegistry: undefined }), [`${unknown} (keystone, glance)`]);
  assert.deepEqual(firstLines({ glance: { image: "example.org/glance:1" } }), [`${unknown} (glance)`]);
});

test("A release that has never been run gets a warning, even if it is unknown", () => {
  for (const release of ["2025.2", "2026.2", "2031.1"])
    assert.deepEqual(
      warnings({ release }).map((warning) => warning.split("\n")[0]),
      [`this project has never run OpenStack ${release} (keystone, glance)`],
    );
});

test("Skyline's default release is untested for the other services", () => {
  assert.doesNotMatch(warnings({ services: undefined }).join(), /never run/);
  assert.match(
    warnings({ services: undefined, release: "2024.2" }).join(),
    /never run .*\(keystone(?!.*skyline)/,
  );
});

test("2026.1 gets no warning", () => {
  assert.deepEqual(warnings({ services: undefined, release: "2026.1" }), []);
});
