import type { GoProgram } from "../../images/tools/go";

const module = "github.com/pulumi/pulumi-kubernetes";
const program = "cmd/pulumi-resource-kubernetes";

/**
 * Pulumi's Kubernetes provider from its Go module, whose newest release is 4.25.0. The engine wants it to have the version of
 * the npm package.
 */
export const kubernetesProvider = (version: string): GoProgram => ({
  name: "pulumi-resource-kubernetes",
  module: "local/pulumi/kubernetes",
  package: ".",
  variables: { [`${module}/provider/v4/pkg/version.Version`]: version },
  patched: { module: `${module}/sdk/v4`, files: { "go/kubernetes/yaml/v2/kinds.go": "sdk/kinds.go" } },
  embedded: {
    from: `${module}/provider/v4`,
    files: {
      "schema.json": `${program}/schema.json`,
      "terraform-mapping.json": `${program}/terraform-mapping.json`,
    },
  },
});
