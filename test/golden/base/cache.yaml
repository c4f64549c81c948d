# kubernetes:apps/v1:DaemonSet cache-chart/DaemonSet/openstack/cache-proxy
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached-proxy
    app.kubernetes.io/part-of: genestack
  name: cache-proxy
  namespace: openstack
spec:
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: memcached-proxy
  template:
    metadata:
      annotations:
        checksum/configuration: 27041f3b7f015dcedbfd2783548c086382ba4d24ec9bd357c6efc09fca61e259
      labels:
        app.kubernetes.io/component: proxy
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: memcached-proxy
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - haproxy
            - -db
            - -f
            - /etc/memcached-proxy/haproxy.cfg
          image: docker.io/library/haproxy:3.0.11
          imagePullPolicy: IfNotPresent
          livenessProbe:
            periodSeconds: 20
            tcpSocket:
              port: memcached
            timeoutSeconds: 5
          name: haproxy
          ports:
            - containerPort: 11211
              name: memcached
          readinessProbe:
            periodSeconds: 10
            tcpSocket:
              port: memcached
          resources:
            limits:
              memory: 320Mi
            requests:
              cpu: 10m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 30
            periodSeconds: 1
            tcpSocket:
              port: memcached
          volumeMounts:
            - mountPath: /etc/memcached-proxy
              name: configuration
              readOnly: true
            - mountPath: /etc/trust
              name: trust
              readOnly: true
      enableServiceLinks: true
      priorityClassName: system-node-critical
      securityContext:
        runAsGroup: 99
        runAsNonRoot: true
        runAsUser: 99
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 10
      volumes:
        - configMap:
            name: cache-proxy
          name: configuration
        - name: trust
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: internal-client
  updateStrategy:
    rollingUpdate:
      maxSurge: 10%
      maxUnavailable: 0
---
# kubernetes:apps/v1:StatefulSet cache-chart/StatefulSet/openstack/cache
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache
  namespace: openstack
spec:
  minReadySeconds: 30
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: memcached
  serviceName: cache
  template:
    metadata:
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: memcached
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --memory-limit=1024
            - --conn-limit=4096
            - --port=11211
            - --udp-port=0
            - --enable-ssl
            - --extended=ssl_chain_cert=/etc/certificate/tls.crt,ssl_key=/etc/certificate/tls.key
          command:
            - memcached
          image: docker.io/library/memcached:1.6.38
          imagePullPolicy: IfNotPresent
          livenessProbe:
            periodSeconds: 20
            tcpSocket:
              port: memcached
            timeoutSeconds: 5
          name: memcached
          ports:
            - containerPort: 11211
              name: memcached
          readinessProbe:
            periodSeconds: 10
            tcpSocket:
              port: memcached
          resources:
            limits:
              memory: 1344Mi
            requests:
              cpu: 10m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 30
            periodSeconds: 1
            tcpSocket:
              port: memcached
          volumeMounts:
            - mountPath: /etc/certificate
              name: certificate
              readOnly: true
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
        fsGroup: 11211
        runAsGroup: 11211
        runAsNonRoot: true
        runAsUser: 11211
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 10
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: cache
              app.kubernetes.io/name: memcached
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: cache
              app.kubernetes.io/name: memcached
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: certificate
          secret:
            defaultMode: 288
            secretName: cache-tls
---
# kubernetes:core/v1:ConfigMap cache-chart/ConfigMap/openstack/cache-proxy
apiVersion: v1
data:
  haproxy.cfg: |
    global
      maxconn 4096
      nbthread 2
      log stdout format raw daemon notice

    defaults
      mode tcp
      log global
      timeout check 2s
      timeout connect 2s
      timeout client 1h
      timeout server 1h
      # A client goes on without a server that is away, as soon as it is told.
      retries 0
      default-server inter 2s fall 2 rise 1 on-marked-down shutdown-sessions tcp-ut 6s ssl verify required ca-file /etc/trust/ca.crt

    listen cache-0
      bind :11211
      server cache-0 "${CACHE_0_SERVICE_HOST}:11211" check verifyhost cache.openstack.svc

    listen cache-1
      bind :11212
      server cache-1 "${CACHE_1_SERVICE_HOST}:11211" check verifyhost cache.openstack.svc

    listen cache-2
      bind :11213
      server cache-2 "${CACHE_2_SERVICE_HOST}:11211" check verifyhost cache.openstack.svc
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached-proxy
    app.kubernetes.io/part-of: genestack
  name: cache-proxy
  namespace: openstack
---
# kubernetes:core/v1:Service cache-chart/Service/openstack/cache
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache
  namespace: openstack
spec:
  clusterIP: None
  ports:
    - name: memcached
      port: 11211
      targetPort: memcached
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: memcached
---
# kubernetes:core/v1:Service cache-chart/Service/openstack/cache-0
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache-0
  namespace: openstack
spec:
  ports:
    - name: memcached
      port: 11211
      targetPort: memcached
  selector:
    statefulset.kubernetes.io/pod-name: cache-0
---
# kubernetes:core/v1:Service cache-chart/Service/openstack/cache-1
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache-1
  namespace: openstack
spec:
  ports:
    - name: memcached
      port: 11211
      targetPort: memcached
  selector:
    statefulset.kubernetes.io/pod-name: cache-1
---
# kubernetes:core/v1:Service cache-chart/Service/openstack/cache-2
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache-2
  namespace: openstack
spec:
  ports:
    - name: memcached
      port: 11211
      targetPort: memcached
  selector:
    statefulset.kubernetes.io/pod-name: cache-2
---
# kubernetes:core/v1:Service cache-chart/Service/openstack/cache-proxy
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached-proxy
    app.kubernetes.io/part-of: genestack
  name: cache-proxy
  namespace: openstack
spec:
  internalTrafficPolicy: Local
  ports:
    - name: cache-0
      port: 11211
    - name: cache-1
      port: 11212
    - name: cache-2
      port: 11213
  selector:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: cache
    app.kubernetes.io/name: memcached-proxy
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cache-chart/NetworkPolicy/openstack/cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: cache
              app.kubernetes.io/name: memcached-proxy
      ports:
        - port: 11211
  podSelector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: memcached
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy cache-chart/NetworkPolicy/openstack/cache-proxy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached-proxy
    app.kubernetes.io/part-of: genestack
  name: cache-proxy
  namespace: openstack
spec:
  egress:
    - ports:
        - port: 11211
      to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: cache
              app.kubernetes.io/name: memcached
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: cache
              app.kubernetes.io/name: memcached-proxy
  podSelector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: memcached-proxy
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget cache-chart/PodDisruptionBudget/openstack/cache
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: cache
  namespace: openstack
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: cache
      app.kubernetes.io/name: memcached
  unhealthyPodEvictionPolicy: AlwaysAllow
