import { existsSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isBuilding } from "../../lib/cache";
import { cache } from "../../lib/paths";

/** Packages in which the programs spend most of their time: encoding, decoding and merging objects. */
const hotPackages = [
  "std",
  "google.golang.org/protobuf/...",
  "github.com/json-iterator/...",
  "github.com/modern-go/...",
  "k8s.io/apimachinery/...",
  "sigs.k8s.io/json/...",
  "sigs.k8s.io/structured-merge-diff/...",
  "github.com/pulumi/pulumi/sdk/v3/go/common/resource/...",
  "github.com/pulumi/pulumi/pkg/v3/resource/...",
];

/** No debug information, which the linker would strip. One thread per package, because packages compile in parallel. */
const everyPackage = "-dwarf=false -c=1";

/**
 * Only hot packages are inlined. All programs get the same flags, because Go reuses a compiled package only if the flags of all
 * its dependencies match. For each package, the last matching pattern wins.
 */
export const compilerFlags: string[] = [
  `-gcflags=all=${everyPackage} -l`,
  ...hotPackages.map((pattern) => `-gcflags=${pattern}=${everyPackage}`),
];

/** Separate from the user's build cache: its gigabytes are of no use once the programs are linked. */
const buildCache = join(cache, "go-build");

/** Deletes the compiled packages, unless another process may be using them. */
export function discardBuildCache(): void {
  if (!existsSync(buildCache) || isBuilding()) return;
  // A build that starts during the deletion must not find half a cache.
  const discarded = `${buildCache}.discarded-${process.pid}`;
  renameSync(buildCache, discarded);
  rmSync(discarded, { recursive: true });
}

/** By default the compiler spends a quarter of its time collecting garbage. */
export const compilerEnvironment = {
  GOCACHE: process.env.GOCACHE || buildCache,
  GOGC: "400",
  GOMEMLIMIT: "3GiB",
  CGO_ENABLED: "0",
  GOEXPERIMENT: "",
  GOFLAGS: "",
  GOWORK: "off",
};
