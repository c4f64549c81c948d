# kubernetes:k8s.mariadb.com/v1alpha1:MariaDB database-mariadb
apiVersion: k8s.mariadb.com/v1alpha1
kind: MariaDB
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: database
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: mariadb
    app.kubernetes.io/part-of: genestack
  name: database
  namespace: openstack
spec:
  image: genestack.local/mariadb:11.8
  imagePullPolicy: IfNotPresent
  metrics:
    enabled: false
  myCnf: |
    [mariadb]
    bind-address=*
    skip-name-resolve
    default_storage_engine=InnoDB
    character-set-server=utf8mb4
    collation-server=utf8mb4_general_ci
    loose_character_set_collations=utf8mb3=utf8mb3_general_ci,utf8mb4=utf8mb4_general_ci
    loose_innodb_snapshot_isolation=OFF
    max_connections=600
    max_allowed_packet=256M
    wait_timeout=3600
    innodb_buffer_pool_size=512M
    innodb_flush_log_at_trx_commit=1
  podSecurityContext:
    fsGroup: 999
    runAsGroup: 999
    runAsNonRoot: true
    runAsUser: 999
    seccompProfile:
      type: RuntimeDefault
  port: 3306
  priorityClassName: openstack-infrastructure
  replicas: 1
  resources:
    limits:
      memory: 1Gi
    requests:
      cpu: 100m
      memory: 1Gi
  rootPasswordSecretKeyRef:
    generate: true
    key: password
    name: database-root
  securityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop:
        - ALL
  service:
    type: ClusterIP
  storage:
    pvcRetentionPolicy:
      whenDeleted: Retain
      whenScaled: Retain
    resizeInUseVolumes: true
    size: 5Gi
    waitForVolumeResize: true
  tls:
    enabled: true
  updateStrategy:
    type: RollingUpdate
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy database-networkpolicy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: database
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: mariadb
    app.kubernetes.io/part-of: genestack
  name: database
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: 3306
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: database
              app.kubernetes.io/name: mariadb
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: operators
      ports:
        - port: 3306
        - port: 5555
        - port: 5566
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: database
      app.kubernetes.io/name: mariadb
  policyTypes:
    - Ingress
