# Replicas of each operator; one leads, the others stand by.
replicas: 1
# Namespaces that they watch; empty for all.
watchNamespaces: []
clusterOperator:
  # Image reference with tag or digest.
  image: ghcr.io/rabbitmq/cluster-operator:2.22.1
  resources:
    requests: { cpu: 10m, memory: 64Mi }
    limits: { memory: 512Mi }
topologyOperator:
  image: ghcr.io/rabbitmq/messaging-topology-operator:1.20.1
  # Secret whose ca.crt vouches for brokers that speak TLS, beside the authorities that everybody knows.
  trust: ""
  resources:
    requests: { cpu: 10m, memory: 64Mi }
    limits: { memory: 512Mi }
# PriorityClass of the pods; empty for the cluster's default.
priorityClassName: ""
