import assert from "node:assert/strict";
import { test } from "node:test";
import { skippedRelease, upgradePath, upgradeSteps } from "../../../releases/upgrades";

test("Only a year's first release leaves one out", () => {
  assert.deepEqual(upgradePath("2024.1", "2024.2"), ["2024.2"]);
  assert.deepEqual(upgradePath("2024.1", "2025.1"), ["2025.1"]);
  assert.deepEqual(upgradePath("2024.2", "2025.2"), ["2025.1", "2025.2"]);
  assert.deepEqual(upgradePath("2024.1", "2026.1"), ["2025.1", "2026.1"]);
  assert.deepEqual(upgradePath("2025.1", "2024.1"), []);
  assert.equal(skippedRelease("nova", "2024.1", "2025.1"), undefined);
});

test("All services have a release before any goes on, each after those that it calls", () => {
  const steps = upgradeSteps(
    { skyline: "2024.2", nova: "2024.1", zaqar: "2025.1", placement: "2024.1", keystone: "2026.1" },
    "2025.2",
  );
  assert.deepEqual(
    steps.map(({ services, release }) => `${services} ${release}`),
    [
      "placement 2025.1",
      "nova 2025.1",
      "skyline 2025.1",
      "placement 2025.2",
      "nova 2025.2",
      "zaqar 2025.2",
      "skyline 2025.2",
    ],
  );
});
