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
# kubernetes:policy/v1:PodDisruptionBudget queue-poddisruptionbudget
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: queue
  unhealthyPodEvictionPolicy: AlwaysAllow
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
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels:
                app.kubernetes.io/component: rabbitmq
                app.kubernetes.io/name: queue
            topologyKey: topology.kubernetes.io/zone
          weight: 100
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: rabbitmq
              app.kubernetes.io/name: queue
          topologyKey: kubernetes.io/hostname
  autoEnableAllFeatureFlags: true
  delayStartSeconds: 30
  image: docker.io/library/rabbitmq:4.0.9-management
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
                  terminationGracePeriodSeconds: 20
                  timeoutSeconds: 20
                name: rabbitmq
                startupProbe:
                  exec:
                    command:
                      - sh
                      - -c
                      - test "$(rabbitmqctl eval 'rabbit_nodes:reached_target_cluster_size().')" = true
                  failureThreshold: 60
                  initialDelaySeconds: 10
                  periodSeconds: 10
                  terminationGracePeriodSeconds: 20
                  timeoutSeconds: 120
            priorityClassName: openstack-infrastructure
  persistence:
    storage: 20Gi
  rabbitmq:
    additionalConfig: |
      default_queue_type = quorum
      queue_leader_locator = balanced
      disk_free_limit.absolute = 2048MiB
      collect_statistics_interval = 10000
      quorum_queue.continuous_membership_reconciliation.enabled = true
      quorum_queue.continuous_membership_reconciliation.target_group_size = 3
      quorum_queue.continuous_membership_reconciliation.interval = 60000
    envConfig: |-
      for files in 65536 32768 16384 4096; do if ulimit -S -n $files 2>/dev/null; then break; fi; done
      SERVER_ADDITIONAL_ERL_ARGS="+S 8"
      SCHEDULER_BIND_TYPE=u
  replicas: 3
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: 100m
      memory: 2Gi
  service:
    type: ClusterIP
  terminationGracePeriodSeconds: 3600
  tls:
    secretName: queue-tls
