import type { Release } from "../../images/tools/download";

/* Official binaries, for machines that can reach them. The versions follow those of the Go modules in local/. */

export const pulumiRelease: Release = {
  name: "pulumi",
  url: "https://get.pulumi.com/releases/sdk/pulumi-v3.277.0-linux-x64.tar.gz",
  checksum: "1e38f0fb69a14a326cf3acfaf975770e8de5d0771042f26292f0013d237b8393",
  folder: "pulumi",
  probe: ["pulumi", "version"],
  probeEnv: { PULUMI_SKIP_UPDATE_CHECK: "true" },
};

export const etcdRelease = {
  name: "etcd",
  url: "https://github.com/etcd-io/etcd/releases/download/v3.6.14/etcd-v3.6.14-linux-amd64.tar.gz",
  checksum: "ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5",
  folder: "etcd-v3.6.14-linux-amd64",
  files: ["etcd"],
  probe: ["etcd", "--version"],
} satisfies Release;

/** The checksum is that of Kubernetes' CHANGELOG-1.36.md. */
export const kubernetesRelease = {
  name: "kubernetes",
  url: "https://dl.k8s.io/v1.36.3/kubernetes-server-linux-amd64.tar.gz",
  checksum:
    "b0fc15554233d9dcf7284bca259bc238aa89003dc2d821f7074f385f3825dead854ae175482ccb5632a0930ffc1d3c0eff1cda2ada972fba9a5d46033a8b1e52",
  folder: "kubernetes/server/bin",
  files: ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "kubectl"],
  // The only one that is linked dynamically.
  probe: ["kubelet", "--version"],
} satisfies Release;
