/** What a test file needs before it starts; fixtures.ts provides it. */
export const needs = [
  "nothing",
  "tools",
  "cloud",
  "aio",
  "all-services",
  "default-releases",
  "empty-cluster",
  "three-nodes",
] as const;
export type Need = (typeof needs)[number];

interface LevelFacts {
  /** Of its files, unless they declare otherwise. */
  needs: Need;
  /** Seconds after which a file counts as hung, including the images and packages that it builds. */
  timeout: number;
  /** Rough minutes per file, only for splitting `make test-all`. */
  minutes: number;
}

/** The folders of test/, cheapest first. */
export const levels = {
  lint: { needs: "nothing", timeout: 1200, minutes: 1 },
  // Its files run side by side, under one timeout.
  unit: { needs: "nothing", timeout: 1800, minutes: 0.02 },
  plugins: { needs: "tools", timeout: 1800, minutes: 2 },
  golden: { needs: "tools", timeout: 1200, minutes: 2 },
  catalogue: { needs: "nothing", timeout: 2400, minutes: 4 },
  services: { needs: "all-services", timeout: 1800, minutes: 6 },
  conformance: { needs: "aio", timeout: 1200, minutes: 4 },
  e2e: { needs: "aio", timeout: 2400, minutes: 6 },
  clusters: { needs: "empty-cluster", timeout: 5400, minutes: 25 },
  drills: { needs: "aio", timeout: 3600, minutes: 20 },
  ha: { needs: "three-nodes", timeout: 7200, minutes: 20 },
} satisfies Record<string, LevelFacts>;
export type Level = keyof typeof levels;

/** What `make test` runs, in the notation of TESTS. */
export const standardSet = [
  "lint",
  "test/unit/",
  "test/plugins/inline-program.test.ts",
  "test/plugins/oidc-proxy.test.ts",
  "test/plugins/proxy.test.ts",
  "test/golden/stacks.test.ts",
  "test/golden/invariants.test.ts",
  "test/services/advisories.test.ts",
  "test/services/all.test.ts",
  "test/services/backends.test.ts",
  "test/services/catalog.test.ts",
  "test/services/logins.test.ts",
  "test/services/related.test.ts",
  "test/services/roles.test.ts",
  "test/services/safeguards.test.ts",
  "test/services/safeguards-access.test.ts",
  "test/services/slow-clients.test.ts",
  "test/e2e/1-image-contents.test.ts",
  "test/e2e/1-instance.test.ts",
  "test/e2e/1-least-privilege.test.ts",
  "test/e2e/1-open-files.test.ts",
  "test/e2e/1-scale-down-guard.test.ts",
  "test/e2e/1-uplinks.test.ts",
  "test/e2e/1-verify.test.ts",
  "test/e2e/5-restore-service.test.ts",
];
