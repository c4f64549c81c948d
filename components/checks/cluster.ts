import { DEFAULT_KUBE_VERSION } from "../chart/object";
import type { Facts } from "../live/facts";
import { defineCheck, type Finding } from "../live/check";

export const kubernetesVersion = defineCheck({
  id: "kubernetes-version",
  ensures: "The cluster runs a supported version of Kubernetes",
  needs: ["version"],
  run: ({ version }) => checkVersion(version),
});

export const administrator = defineCheck({
  id: "administrator",
  ensures: "You are a cluster administrator",
  needs: ["mayManage"],
  run: ({ mayManage }) => (mayManage ? [] : [unprivileged]),
});

export const metricsApi = defineCheck({
  id: "metrics-api",
  ensures: "The cluster has the metrics API",
  needs: ["apis"],
  run: ({ apis }) => (apis.includes("metrics.k8s.io") ? [] : [unmeasured]),
});

function checkVersion({ major, minor }: Facts["version"]): Finding[] {
  const [, oldestMajor, oldestMinor] = /^v(\d+)\.(\d+)/.exec(DEFAULT_KUBE_VERSION)!.map(Number);
  if (major > oldestMajor! || (major === oldestMajor && minor >= oldestMinor!)) return [];
  return [
    {
      what: `the cluster runs Kubernetes ${major}.${minor}, but the oldest supported version is ${oldestMajor}.${oldestMinor}`,
      remedy: "upgrade it, one minor version at a time",
      blocks: "a first update",
    },
  ];
}

const unprivileged: Finding = {
  what: "you are not a cluster administrator, and cannot create CRDs and roles",
  remedy: "use a kubeconfig with the role cluster-admin",
  blocks: "a first update",
};

const unmeasured: Finding = {
  what: "the cluster has no metrics API, which autoscaling needs",
  remedy: "install metrics-server: https://github.com/kubernetes-sigs/metrics-server",
  blocks: "nothing",
};
