import type { GoProgram } from "./tools/go";

/** Static executables that become images. */
export const goPrograms = {
  mariadbOperator: {
    name: "mariadb-operator",
    module: "images/go/mariadb-operator",
    package: "github.com/mariadb-operator/mariadb-operator/v25/cmd/controller",
  },
  rabbitmqClusterOperator: {
    name: "rabbitmq-cluster-operator",
    module: "images/go/rabbitmq-operators",
    package: "github.com/rabbitmq/cluster-operator/v2/cmd",
  },
  messagingTopologyOperator: {
    name: "messaging-topology-operator",
    module: "images/go/rabbitmq-operators",
    package: "github.com/rabbitmq/messaging-topology-operator/cmd",
  },
  envoyGateway: {
    name: "envoy-gateway",
    module: "images/go/gateway",
    package: "github.com/envoyproxy/gateway/cmd/envoy-gateway",
  },
  certManager: { name: "cert-manager", module: "images/go/gateway", package: "./cert-manager" },
  prometheusOperator: {
    name: "prometheus-operator",
    module: "images/go/monitoring",
    package: "github.com/prometheus-operator/prometheus-operator/cmd/operator",
  },
  prometheusConfigReloader: {
    name: "prometheus-config-reloader",
    module: "images/go/monitoring",
    package: "github.com/prometheus-operator/prometheus-operator/cmd/prometheus-config-reloader",
  },
  kubeStateMetrics: {
    name: "kube-state-metrics",
    module: "images/go/monitoring",
    package: "k8s.io/kube-state-metrics/v2",
  },
} satisfies Record<string, GoProgram>;
