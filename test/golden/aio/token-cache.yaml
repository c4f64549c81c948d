# kubernetes:apps/v1:StatefulSet token-cache-chart/StatefulSet/openstack/token-cache
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: token-cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: token-cache
  namespace: openstack
spec:
  minReadySeconds: 30
  podManagementPolicy: Parallel
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: token-cache
      app.kubernetes.io/name: memcached
  serviceName: token-cache
  template:
    metadata:
      annotations:
        genestack.io/secret-token-cache-login: [unknown]
      labels:
        app.kubernetes.io/component: server
        app.kubernetes.io/instance: token-cache
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: memcached
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: false
      containers:
        - args:
            - --memory-limit=64
            - --conn-limit=4096
            - --port=11211
            - --udp-port=0
          command:
            - sh
            - -ec
            - echo "client:$PASSWORD" >/run/memcached/users; exec memcached --auth-file=/run/memcached/users "$@"
            - memcached
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: token-cache-login
          image: genestack.local/memcached:1.6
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
              memory: 144Mi
            requests:
              cpu: 10m
              memory: 64Mi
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
            - mountPath: /run/memcached
              name: users
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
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
              app.kubernetes.io/instance: token-cache
              app.kubernetes.io/name: memcached
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: server
              app.kubernetes.io/instance: token-cache
              app.kubernetes.io/name: memcached
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir:
            medium: Memory
            sizeLimit: 1Mi
          name: users
---
# kubernetes:core/v1:Service token-cache-chart/Service/openstack/token-cache
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: token-cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: token-cache
  namespace: openstack
spec:
  clusterIP: None
  ports:
    - name: memcached
      port: 11211
      targetPort: memcached
  selector:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: token-cache
    app.kubernetes.io/name: memcached
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy token-cache-chart/NetworkPolicy/openstack/token-cache
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: server
    app.kubernetes.io/instance: token-cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: token-cache
  namespace: openstack
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: token-cache
              app.kubernetes.io/name: memcached-proxy
      ports:
        - port: 11211
  podSelector:
    matchLabels:
      app.kubernetes.io/component: server
      app.kubernetes.io/instance: token-cache
      app.kubernetes.io/name: memcached
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:core/v1:Secret token-cache-login-secret
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/component: login
    app.kubernetes.io/instance: token-cache
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: memcached
    app.kubernetes.io/part-of: genestack
  name: token-cache-login
  namespace: openstack
stringData: "[secret]"
type: Opaque
---
# random:index/randomPassword:RandomPassword token-cache-login-password
length: 32
lower: true
minLower: 1
minNumeric: 1
minSpecial: 0
minUpper: 1
numeric: true
special: false
upper: true
