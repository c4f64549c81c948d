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

/** By default the compiler spends a quarter of its time collecting garbage. */
export const compilerEnvironment = {
  GOGC: "400",
  GOMEMLIMIT: "3GiB",
  CGO_ENABLED: "0",
  GOEXPERIMENT: "",
  GOFLAGS: "",
  GOWORK: "off",
};
