# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/bindings.rabbitmq.com
contentHash: a7520affcbc35a94
kind: CustomResourceDefinition
metadata:
  name: bindings.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/exchanges.rabbitmq.com
contentHash: bd5a0202e687ac59
kind: CustomResourceDefinition
metadata:
  name: exchanges.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/federations.rabbitmq.com
contentHash: 0b3b85124527970e
kind: CustomResourceDefinition
metadata:
  name: federations.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/operatorpolicies.rabbitmq.com
contentHash: c7a9ad46c322ec50
kind: CustomResourceDefinition
metadata:
  name: operatorpolicies.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/permissions.rabbitmq.com
contentHash: 1a51280804d557a3
kind: CustomResourceDefinition
metadata:
  name: permissions.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/policies.rabbitmq.com
contentHash: 23b030ab7113deac
kind: CustomResourceDefinition
metadata:
  name: policies.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/queues.rabbitmq.com
contentHash: 40923967e799eb56
kind: CustomResourceDefinition
metadata:
  name: queues.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/rabbitmqclusters.rabbitmq.com
contentHash: 55b7a3e389b85f8b
kind: CustomResourceDefinition
metadata:
  name: rabbitmqclusters.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/schemareplications.rabbitmq.com
contentHash: 723b57a75932a57b
kind: CustomResourceDefinition
metadata:
  name: schemareplications.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/shovels.rabbitmq.com
contentHash: 69b035ecd575a709
kind: CustomResourceDefinition
metadata:
  name: shovels.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/superstreams.rabbitmq.com
contentHash: 5553efa3adb5fe9d
kind: CustomResourceDefinition
metadata:
  name: superstreams.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/topicpermissions.rabbitmq.com
contentHash: 5a9303715d2738f2
kind: CustomResourceDefinition
metadata:
  name: topicpermissions.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/users.rabbitmq.com
contentHash: 7d7da9da8fd6c5f5
kind: CustomResourceDefinition
metadata:
  name: users.rabbitmq.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition rabbitmq-operators-crds/CustomResourceDefinition/vhosts.rabbitmq.com
contentHash: ddddc6b86a0a1455
kind: CustomResourceDefinition
metadata:
  name: vhosts.rabbitmq.com
---
# kubernetes:apps/v1:Deployment rabbitmq-operators-chart/Deployment/operators/messaging-topology-operator
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator
  namespace: operators
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq-operators
      app.kubernetes.io/name: messaging-topology-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: rabbitmq-operators
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: messaging-topology-operator
        app.kubernetes.io/part-of: genestack
    spec:
      containers:
        - args:
            - --leader-elect
            - --health-probe-bind-address=:8081
          env:
            - name: OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: ENABLE_WEBHOOKS
              value: "false"
            - name: SSL_CERT_DIR
              value: /etc/ssl/certs:/etc/trust
            - name: OPERATOR_SCOPE_NAMESPACE
              value: openstack
          image: ghcr.io/rabbitmq/messaging-topology-operator:1.20.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 20
            timeoutSeconds: 5
          name: operator
          ports:
            - containerPort: 8081
              name: health
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 5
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
            failureThreshold: 60
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 2
          volumeMounts:
            - mountPath: /etc/trust
              name: trust
              readOnly: true
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: messaging-topology-operator
      terminationGracePeriodSeconds: 10
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: rabbitmq-operators
              app.kubernetes.io/name: messaging-topology-operator
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
      volumes:
        - name: trust
          secret:
            items:
              - key: ca.crt
                path: ca.crt
            secretName: internal-client
---
# kubernetes:apps/v1:Deployment rabbitmq-operators-chart/Deployment/operators/rabbitmq-cluster-operator
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator
  namespace: operators
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq-operators
      app.kubernetes.io/name: rabbitmq-cluster-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/component: operator
        app.kubernetes.io/instance: rabbitmq-operators
        app.kubernetes.io/managed-by: pulumi
        app.kubernetes.io/name: rabbitmq-cluster-operator
        app.kubernetes.io/part-of: genestack
    spec:
      containers:
        - args:
            - --health-probe-bind-address=:8081
            - --metrics-bind-address=0
          env:
            - name: OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: ENABLE_WEBHOOKS
              value: "false"
            - name: OPERATOR_SCOPE_NAMESPACE
              value: openstack
          image: ghcr.io/rabbitmq/cluster-operator:2.22.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 20
            timeoutSeconds: 5
          name: operator
          ports:
            - containerPort: 8081
              name: health
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 5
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
            failureThreshold: 60
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 2
      enableServiceLinks: false
      priorityClassName: openstack-infrastructure
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: rabbitmq-cluster-operator
      terminationGracePeriodSeconds: 10
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: rabbitmq-operators
              app.kubernetes.io/name: rabbitmq-cluster-operator
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
---
# kubernetes:core/v1:ServiceAccount rabbitmq-operators-chart/ServiceAccount/operators/messaging-topology-operator
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator
  namespace: operators
---
# kubernetes:core/v1:ServiceAccount rabbitmq-operators-chart/ServiceAccount/operators/rabbitmq-cluster-operator
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator
  namespace: operators
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy rabbitmq-operators-chart/NetworkPolicy/operators/messaging-topology-operator
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator
  namespace: operators
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq-operators
      app.kubernetes.io/name: messaging-topology-operator
  policyTypes:
    - Ingress
---
# kubernetes:networking.k8s.io/v1:NetworkPolicy rabbitmq-operators-chart/NetworkPolicy/operators/rabbitmq-cluster-operator
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator
  namespace: operators
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq-operators
      app.kubernetes.io/name: rabbitmq-cluster-operator
  policyTypes:
    - Ingress
---
# kubernetes:policy/v1:PodDisruptionBudget rabbitmq-operators-chart/PodDisruptionBudget/operators/messaging-topology-operator
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator
  namespace: operators
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq-operators
      app.kubernetes.io/name: messaging-topology-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:policy/v1:PodDisruptionBudget rabbitmq-operators-chart/PodDisruptionBudget/operators/rabbitmq-cluster-operator
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator
  namespace: operators
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: rabbitmq-operators
      app.kubernetes.io/name: rabbitmq-cluster-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole rabbitmq-operators-chart/ClusterRole/messaging-topology-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
      - get
      - list
      - update
      - watch
  - apiGroups:
      - ""
    resources:
      - services
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - events.k8s.io
    resources:
      - events
    verbs:
      - create
      - patch
  - apiGroups:
      - rabbitmq.com
    resources:
      - bindings
      - exchanges
      - federations
      - operatorpolicies
      - permissions
      - policies
      - queues
      - schemareplications
      - shovels
      - superstreams
      - topicpermissions
      - users
      - vhosts
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - update
      - watch
  - apiGroups:
      - rabbitmq.com
    resources:
      - bindings/finalizers
      - exchanges/finalizers
      - federations/finalizers
      - operatorpolicies/finalizers
      - permissions/finalizers
      - policies/finalizers
      - queues/finalizers
      - schemareplications/finalizers
      - shovels/finalizers
      - superstreams/finalizers
      - topicpermissions/finalizers
      - users/finalizers
      - vhosts/finalizers
    verbs:
      - update
  - apiGroups:
      - rabbitmq.com
    resources:
      - bindings/status
      - exchanges/status
      - federations/status
      - operatorpolicies/status
      - permissions/status
      - policies/status
      - queues/status
      - schemareplications/status
      - shovels/status
      - superstreams/status
      - topicpermissions/status
      - users/status
      - vhosts/status
    verbs:
      - get
      - patch
      - update
  - apiGroups:
      - rabbitmq.com
    resources:
      - rabbitmqclusters
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - rabbitmq.com
    resources:
      - rabbitmqclusters/status
    verbs:
      - get
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole rabbitmq-operators-chart/ClusterRole/rabbitmq-cluster-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
      - persistentvolumeclaims
      - secrets
      - serviceaccounts
      - services
    verbs:
      - create
      - get
      - list
      - update
      - watch
  - apiGroups:
      - ""
    resources:
      - endpoints
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - ""
    resources:
      - events
    verbs:
      - create
      - get
      - patch
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - get
      - list
      - update
      - watch
  - apiGroups:
      - ""
    resources:
      - pods/exec
    verbs:
      - create
  - apiGroups:
      - apps
    resources:
      - statefulsets
    verbs:
      - create
      - delete
      - get
      - list
      - update
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - rabbitmq.com
    resources:
      - rabbitmqclusters
    verbs:
      - create
      - get
      - list
      - update
      - watch
  - apiGroups:
      - rabbitmq.com
    resources:
      - rabbitmqclusters/finalizers
    verbs:
      - update
  - apiGroups:
      - rabbitmq.com
    resources:
      - rabbitmqclusters/status
    verbs:
      - get
      - patch
      - update
  - apiGroups:
      - rbac.authorization.k8s.io
    resources:
      - rolebindings
      - roles
    verbs:
      - create
      - delete
      - get
      - list
      - update
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role rabbitmq-operators-chart/Role/operators/messaging-topology-operator-leader-election
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator-leader-election
  namespace: operators
rules:
  - apiGroups:
      - coordination.k8s.io
    resources:
      - leases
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
      - events
    verbs:
      - create
      - patch
  - apiGroups:
      - events.k8s.io
    resources:
      - events
    verbs:
      - create
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role rabbitmq-operators-chart/Role/operators/rabbitmq-cluster-operator-leader-election
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator-leader-election
  namespace: operators
rules:
  - apiGroups:
      - coordination.k8s.io
    resources:
      - leases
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
      - events
    verbs:
      - create
      - patch
  - apiGroups:
      - events.k8s.io
    resources:
      - events
    verbs:
      - create
      - patch
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding rabbitmq-operators-chart/RoleBinding/openstack/messaging-topology-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: messaging-topology-operator
subjects:
  - kind: ServiceAccount
    name: messaging-topology-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding rabbitmq-operators-chart/RoleBinding/openstack/rabbitmq-cluster-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rabbitmq-cluster-operator
subjects:
  - kind: ServiceAccount
    name: rabbitmq-cluster-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding rabbitmq-operators-chart/RoleBinding/operators/messaging-topology-operator-leader-election
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: messaging-topology-operator
    app.kubernetes.io/part-of: genestack
  name: messaging-topology-operator-leader-election
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: messaging-topology-operator-leader-election
subjects:
  - kind: ServiceAccount
    name: messaging-topology-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding rabbitmq-operators-chart/RoleBinding/operators/rabbitmq-cluster-operator-leader-election
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/instance: rabbitmq-operators
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: rabbitmq-cluster-operator
    app.kubernetes.io/part-of: genestack
  name: rabbitmq-cluster-operator-leader-election
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rabbitmq-cluster-operator-leader-election
subjects:
  - kind: ServiceAccount
    name: rabbitmq-cluster-operator
    namespace: operators
