import type { Release } from "./download";
import type { GoProgram } from "./go";
import { obtain } from "./obtain";

const helmRelease: Release = {
  name: "helm",
  url: "https://get.helm.sh/helm-v3.20.2-linux-amd64.tar.gz",
  checksum: "258e830a9e613c8a7a302d6059b4bb3b9758f2f3e1bb8ea0d707ce10a9a72fea",
  folder: "linux-amd64",
  files: ["helm"],
  probe: ["helm", "version"],
};

/** Without the variables, Helm reports a development version and assumes Kubernetes 1.20. */
const helm: GoProgram = {
  name: "helm",
  module: "images/go/helm",
  package: "helm.sh/helm/v3/cmd/helm",
  variables: {
    "helm.sh/helm/v3/internal/version.version": "v3.20.2",
    "helm.sh/helm/v3/pkg/chartutil.k8sVersionMajor": "1",
    "helm.sh/helm/v3/pkg/chartutil.k8sVersionMinor": "36",
  },
};

/** Downloads or builds helm, or finds it in the cache; returns its path. */
export const buildHelm = (): Promise<string> => obtain("helm", helmRelease, helm);
