const replace = (field: string, value: number) => ({
  op: "replace",
  path: `/spec/template/spec/containers/0/${field}`,
  value,
});

const period = (probe: string, value: number) => replace(`${probe}/periodSeconds`, value);

export const slowProbes = [
  // Exec probes of starting pods compete with them for CPU. A longer period also gives a starved pod more time to start.
  {
    target: { kind: "Deployment|StatefulSet|DaemonSet" },
    patch: [period("startupProbe", 20), replace("startupProbe/failureThreshold", 60)],
  },
  {
    target: { kind: "StatefulSet|DaemonSet" },
    patch: [period("readinessProbe", 120), period("livenessProbe", 600)],
  },
];

/**
 * Settings that leave CPU for monitoring or emulated instances. An idle `base` nearly fills two slow cores, largely with exec
 * probes and polling. Slower probes detect a hung pod later, so do not use these settings to test failover times.
 */
export const lowIdleLoad = {
  "genestack:database": {
    patches: [{ target: { kind: "MariaDB" }, patch: { spec: { readinessProbe: { periodSeconds: 10 } } } }],
  },
  "genestack:glance": { replicas: { min: 1, max: 1 } },
  "genestack:neutron": { patches: slowProbes, ovn: { patches: slowProbes } },
  "genestack:nova": {
    patches: slowProbes,
    config: {
      "nova.conf": {
        DEFAULT: { update_resources_interval: 600 },
        conductor: { workers: 1 },
        scheduler: { workers: 1 },
      },
    },
  },
};
