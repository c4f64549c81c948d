import assert from "node:assert/strict";
import { test } from "node:test";
import { releaseWarnings } from "../../../components/preflight/releases";
import { cloudSettings } from "../../../settings/read";

const warnings = (given: object, today = "2026-12-01") =>
  releaseWarnings(
    cloudSettings({ footprint: "base", domain: "example.org", services: ["keystone", "glance"], ...given }),
    new Date(today),
  );

test("A release gets a warning from the day after its maintenance ends", () => {
  assert.deepEqual(warnings({ release: "2025.1" }, "2026-10-02"), []);
  assert.match(warnings({ release: "2025.1" }, "2026-10-03").join(), /no longer gets security fixes/);
});

test("The warning names only the advisories of the installed services and their releases", () => {
  const [older, newer, ...others] = warnings({ glance: { release: "2025.1" } });
  assert.match(older!, /^OpenStack 2024\.1 .*\(keystone\)\n {2}keystone: .*OSSA-2026-005.*\n {2}fix: /);
  assert.match(newer!, /^OpenStack 2025\.1 .*\(glance\)\n {2}glance: .* include OSSA-2026-038\n {2}fix: /);
  assert.deepEqual(others, []);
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
