# kubernetes:networking.k8s.io/v1:NetworkPolicy queue-networkpolicy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/part-of: genestack
  name: queue
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 5672
        - port: 5671
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: rabbitmq
              app.kubernetes.io/name: queue
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: operators
      ports:
        - port: 15672
        - port: 15671
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 15692
    - ports:
        - port: 5672
        - port: 5671
  podSelector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: queue
  policyTypes:
    - Ingress
---
# kubernetes:rabbitmq.com/v1beta1:RabbitmqCluster queue-rabbitmqcluster
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: '["condition=ReconcileSuccess","condition=AllReplicasReady"]'
    rabbitmq.com/legacy-startup-probe: "true"
  labels:
    app.kubernetes.io/component: queue
    app.kubernetes.io/instance: queue
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq
    app.kubernetes.io/part-of: genestack
  name: queue
  namespace: openstack
spec:
  autoEnableAllFeatureFlags: true
  delayStartSeconds: 0
  image: genestack.local/rabbitmq:4.0-management
  override:
    statefulSet:
      spec:
        template:
          spec:
            containers:
              - livenessProbe:
                  exec:
                    command:
                      - sh
                      - -c
                      - ls -l /proc/[0-9]*/fd 2>/dev/null | grep -q '/quorum/.*[.]wal'
                  failureThreshold: 3
                  periodSeconds: 30
                  timeoutSeconds: 20
                name: rabbitmq
            priorityClassName: openstack-infrastructure
  persistence:
    storage: 1Gi
  rabbitmq:
    additionalConfig: |
      default_queue_type = quorum
      queue_leader_locator = balanced
      disk_free_limit.absolute = 204MiB
      collect_statistics_interval = 10000
  replicas: 1
  resources:
    limits:
      memory: 1Gi
    requests:
      cpu: 100m
      memory: 1Gi
  service:
    type: ClusterIP
  skipPostDeploySteps: true
  terminationGracePeriodSeconds: 60
