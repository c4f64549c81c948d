# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/alertmanagerconfigs.monitoring.coreos.com
contentHash: b9ad19cdf2f815dd
kind: CustomResourceDefinition
metadata:
  name: alertmanagerconfigs.monitoring.coreos.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/alertmanagers.monitoring.coreos.com
contentHash: de17d50948ac8101
kind: CustomResourceDefinition
metadata:
  name: alertmanagers.monitoring.coreos.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/podmonitors.monitoring.coreos.com
contentHash: 411f2e93c0ee4c59
kind: CustomResourceDefinition
metadata:
  name: podmonitors.monitoring.coreos.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/probes.monitoring.coreos.com
contentHash: 95a50a2a6e60ae4c
kind: CustomResourceDefinition
metadata:
  name: probes.monitoring.coreos.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/prometheuses.monitoring.coreos.com
contentHash: a4f796957e9a782f
kind: CustomResourceDefinition
metadata:
  name: prometheuses.monitoring.coreos.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/prometheusrules.monitoring.coreos.com
contentHash: b4d34d043f4cc50b
kind: CustomResourceDefinition
metadata:
  name: prometheusrules.monitoring.coreos.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition prometheus-operator-crds/CustomResourceDefinition/servicemonitors.monitoring.coreos.com
contentHash: 849d88fc00963404
kind: CustomResourceDefinition
metadata:
  name: servicemonitors.monitoring.coreos.com
---
# kubernetes:apps/v1:Deployment prometheus-operator-chart/Deployment/openstack-monitoring/prometheus-operator-controller
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
spec:
  progressDeadlineSeconds: 900
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: prometheus-operator
      app.kubernetes.io/name: prometheus-operator
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: prometheus-operator
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: prometheus-operator
        app.kubernetes.io/part-of: genestack
    spec:
      automountServiceAccountToken: true
      containers:
        - command:
            - /bin/operator
            - --namespaces=openstack-monitoring
            - --prometheus-config-reloader=quay.io/prometheus-operator/prometheus-config-reloader:v0.93.0
            - --config-reloader-cpu-limit=0
          image: quay.io/prometheus-operator/prometheus-operator:v0.93.0
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 3
            periodSeconds: 20
            tcpSocket:
              port: server
            timeoutSeconds: 10
          name: controller
          ports:
            - containerPort: 8080
              name: server
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: /healthz
              port: server
            periodSeconds: 10
            timeoutSeconds: 10
          resources:
            limits:
              memory: 512Mi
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
            failureThreshold: 300
            httpGet:
              path: /healthz
              port: server
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - mountPath: /tmp
              name: tmp
      enableServiceLinks: false
      securityContext:
        fsGroup: 42424
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 42424
        runAsNonRoot: true
        runAsUser: 42424
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: prometheus-operator-controller
      terminationGracePeriodSeconds: 60
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 60
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 60
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: controller
              app.kubernetes.io/instance: prometheus-operator
              app.kubernetes.io/name: prometheus-operator
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: controller
              app.kubernetes.io/instance: prometheus-operator
              app.kubernetes.io/name: prometheus-operator
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - emptyDir: {}
          name: tmp
---
# kubernetes:core/v1:Service prometheus-operator-chart/Service/openstack-monitoring/prometheus-operator-controller
apiVersion: v1
kind: Service
metadata:
  annotations:
    pulumi.com/skipAwait: "true"
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
spec:
  ports:
    - name: server
      port: 8080
      protocol: TCP
      targetPort: server
  selector:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/name: prometheus-operator
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount prometheus-operator-chart/ServiceAccount/openstack-monitoring/prometheus-operator
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator
  namespace: openstack-monitoring
---
# kubernetes:core/v1:ServiceAccount prometheus-operator-chart/ServiceAccount/openstack-monitoring/prometheus-operator-controller
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy prometheus-operator-chart/NetworkPolicy/openstack-monitoring/prometheus-operator
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator
  namespace: openstack-monitoring
spec:
  egress:
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: prometheus-operator
      app.kubernetes.io/name: prometheus-operator
  policyTypes:
    - Ingress
    - Egress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy prometheus-operator-chart/NetworkPolicy/openstack-monitoring/prometheus-operator-controller
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus-operator
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: prometheus
      ports:
        - port: 8080
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: prometheus-operator
      app.kubernetes.io/name: prometheus-operator
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy prometheus-operator-chart/NetworkPolicy/openstack-monitoring/prometheus-operator-controller-kubernetes
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller-kubernetes
  namespace: openstack-monitoring
spec:
  egress:
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: prometheus-operator
      app.kubernetes.io/name: prometheus-operator
  policyTypes:
    - Egress
---
# kubernetes:policy/v1:PodDisruptionBudget prometheus-operator-chart/PodDisruptionBudget/openstack-monitoring/prometheus-operator-controller
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: prometheus-operator
      app.kubernetes.io/name: prometheus-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:Role prometheus-operator-chart/Role/openstack-monitoring/prometheus-operator-controller
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
rules:
  - apiGroups:
      - monitoring.coreos.com
    resources:
      - alertmanagers
      - alertmanagers/status
      - alertmanagers/finalizers
      - prometheuses
      - prometheuses/status
      - prometheuses/finalizers
    verbs:
      - get
      - list
      - watch
      - update
      - patch
  - apiGroups:
      - monitoring.coreos.com
    resources:
      - alertmanagerconfigs
      - podmonitors
      - probes
      - prometheusrules
      - servicemonitors
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - apps
    resources:
      - statefulsets
    verbs:
      - get
      - list
      - watch
      - create
      - update
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - configmaps
      - secrets
      - services
    verbs:
      - get
      - list
      - watch
      - create
      - update
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - namespaces
      - pods
    verbs:
      - get
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding prometheus-operator-chart/RoleBinding/openstack-monitoring/prometheus-operator-controller
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: prometheus-operator
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: prometheus-operator
    app.kubernetes.io/part-of: genestack
  name: prometheus-operator-controller
  namespace: openstack-monitoring
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: prometheus-operator-controller
subjects:
  - kind: ServiceAccount
    name: prometheus-operator-controller
    namespace: openstack-monitoring
