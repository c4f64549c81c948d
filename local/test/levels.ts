/** What a test file needs before it starts, with the rough minutes that fixtures.ts takes to provide it. */
export const needs = {
  nothing: 0,
  tools: 0,
  node: 2,
  cloud: 10,
  aio: 10,
  "all-services": 20,
  "default-releases": 12,
  "empty-cluster": 0,
  "small-base": 15,
  "three-nodes": 25,
};
export type Need = keyof typeof needs;

interface LevelFacts {
  /** Of its files, unless they declare otherwise. */
  needs: Need;
  /** Seconds after which a file counts as hung, including the images and packages that it builds. */
  timeout: number;
  /** Rough minutes for a file that has never run. */
  minutes: number;
  /** Whether its files run side by side. The others need all cores, or share a cluster. */
  parallel?: true;
}

const facts = {
  lint: { needs: "nothing", timeout: 1200, minutes: 4, parallel: true },
  unit: { needs: "nothing", timeout: 900, minutes: 0.1, parallel: true },
  plugins: { needs: "tools", timeout: 1800, minutes: 2 },
  golden: { needs: "tools", timeout: 1200, minutes: 2 },
  catalogue: { needs: "nothing", timeout: 2400, minutes: 4 },
  images: { needs: "nothing", timeout: 3600, minutes: 3 },
  conformance: { needs: "tools", timeout: 1200, minutes: 4 },
  services: { needs: "all-services", timeout: 1800, minutes: 6 },
  e2e: { needs: "aio", timeout: 2400, minutes: 6 },
  clusters: { needs: "empty-cluster", timeout: 5400, minutes: 45 },
  drills: { needs: "aio", timeout: 3600, minutes: 20 },
  ha: { needs: "three-nodes", timeout: 7200, minutes: 25 },
} satisfies Record<string, LevelFacts>;
export type Level = keyof typeof facts;

/** The folders of test/, cheapest first. */
export const levels: Record<Level, LevelFacts> = facts;
