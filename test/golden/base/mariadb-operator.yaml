# kubernetes:admissionregistration.k8s.io/v1:ValidatingWebhookConfiguration mariadb-operator-chart/ValidatingWebhookConfiguration/mariadb-operator-webhook
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  annotations:
    k8s.mariadb.com/webhook: ""
    pulumi.com/waitFor: '["jsonpath={.webhooks[0].clientConfig.caBundle}","jsonpath={.webhooks[1].clientConfig.caBundle}","jsonpath={.webhooks[2].clientConfig.caBundle}","jsonpath={.webhooks[3].clientConfig.caBundle}","jsonpath={.webhooks[4].clientConfig.caBundle}","jsonpath={.webhooks[5].clientConfig.caBundle}","jsonpath={.webhooks[6].clientConfig.caBundle}","jsonpath={.webhooks[7].clientConfig.caBundle}","jsonpath={.webhooks[8].clientConfig.caBundle}","jsonpath={.webhooks[9].clientConfig.caBundle}"]'
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-webhook
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-webhook
webhooks:
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-backup
    failurePolicy: Fail
    name: vbackup-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - backups
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-physicalbackup
    failurePolicy: Fail
    name: vphysicalbackup-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - physicalbackups
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-connection
    failurePolicy: Fail
    name: vconnection-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - connections
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-database
    failurePolicy: Fail
    name: vdatabase-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - databases
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-grant
    failurePolicy: Fail
    name: vgrant-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - grants
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-mariadb
    failurePolicy: Fail
    name: vmariadb-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - mariadbs
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-maxscale
    failurePolicy: Fail
    name: vmaxscale-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - maxscales
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-restore
    failurePolicy: Fail
    name: vrestore-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - restores
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-sqljob
    failurePolicy: Fail
    name: vsqljob-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - sqljobs
    sideEffects: None
  - admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: mariadb-operator-webhook
        namespace: operators
        path: /validate-k8s-mariadb-com-v1alpha1-user
    failurePolicy: Fail
    name: vuser-v1alpha1.kb.io
    rules:
      - apiGroups:
          - k8s.mariadb.com
        apiVersions:
          - v1alpha1
        operations:
          - CREATE
          - UPDATE
        resources:
          - users
    sideEffects: None
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/backups.k8s.mariadb.com
contentHash: ac75e028a3420793
kind: CustomResourceDefinition
metadata:
  name: backups.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/connections.k8s.mariadb.com
contentHash: 013a3538ba5920fe
kind: CustomResourceDefinition
metadata:
  name: connections.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/databases.k8s.mariadb.com
contentHash: 5f7c908164d7f595
kind: CustomResourceDefinition
metadata:
  name: databases.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/externalmariadbs.k8s.mariadb.com
contentHash: 437e01cb6fe048e9
kind: CustomResourceDefinition
metadata:
  name: externalmariadbs.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/grants.k8s.mariadb.com
contentHash: 6a12946e01049ccb
kind: CustomResourceDefinition
metadata:
  name: grants.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/mariadbs.k8s.mariadb.com
contentHash: 0a115daf73ab5c7d
kind: CustomResourceDefinition
metadata:
  name: mariadbs.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/maxscales.k8s.mariadb.com
contentHash: 95be8a2209937772
kind: CustomResourceDefinition
metadata:
  name: maxscales.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/physicalbackups.k8s.mariadb.com
contentHash: 186a6f0a3195d25e
kind: CustomResourceDefinition
metadata:
  name: physicalbackups.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/restores.k8s.mariadb.com
contentHash: f558702770abec1a
kind: CustomResourceDefinition
metadata:
  name: restores.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/sqljobs.k8s.mariadb.com
contentHash: e13482c79778a26c
kind: CustomResourceDefinition
metadata:
  name: sqljobs.k8s.mariadb.com
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition mariadb-operator-crds/CustomResourceDefinition/users.k8s.mariadb.com
contentHash: 65ae66711762bf47
kind: CustomResourceDefinition
metadata:
  name: users.k8s.mariadb.com
---
# kubernetes:apps/v1:Deployment mariadb-operator-chart/Deployment/operators/mariadb-operator
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator
  namespace: operators
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb-operator
      app.kubernetes.io/name: mariadb-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mariadb-operator
        app.kubernetes.io/name: mariadb-operator
    spec:
      automountServiceAccountToken: true
      containers:
        - args:
            - --metrics-addr=:8080
            - --log-level=INFO
            - --leader-elect
            - --requeue-sql=5m
            - --requeue-sql-max-offset=1m
          env:
            - name: CLUSTER_NAME
              value: cluster.local
            - name: MARIADB_OPERATOR_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.serviceAccountName
            - name: MARIADB_OPERATOR_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: MARIADB_OPERATOR_SA_PATH
              value: /var/run/secrets/kubernetes.io/serviceaccount/token
            - name: WATCH_NAMESPACE
              value: openstack
          envFrom:
            - configMapRef:
                name: mariadb-operator-env
          image: ghcr.io/mariadb-operator/mariadb-operator:25.10.4
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 40
          livenessProbe:
            initialDelaySeconds: 30
            periodSeconds: 20
            tcpSocket:
              port: metrics
            timeoutSeconds: 5
          name: controller
          ports:
            - containerPort: 8080
              name: metrics
              protocol: TCP
          readinessProbe:
            periodSeconds: 5
            tcpSocket:
              port: metrics
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
      priorityClassName: openstack-infrastructure
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: mariadb-operator
      terminationGracePeriodSeconds: 60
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
              app.kubernetes.io/name: mariadb-operator
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
---
# kubernetes:apps/v1:Deployment mariadb-operator-chart/Deployment/operators/mariadb-operator-cert-controller
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-cert-controller
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-cert-controller
  namespace: operators
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb-operator
      app.kubernetes.io/name: mariadb-operator-cert-controller
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mariadb-operator
        app.kubernetes.io/name: mariadb-operator-cert-controller
    spec:
      automountServiceAccountToken: true
      containers:
        - args:
            - cert-controller
            - --ca-secret-name=mariadb-operator-webhook-ca
            - --ca-secret-namespace=operators
            - --ca-lifetime=26280h
            - --cert-secret-name=mariadb-operator-webhook-cert
            - --cert-secret-namespace=operators
            - --cert-lifetime=2160h
            - --renew-before-percentage=33
            - --service-name=mariadb-operator-webhook
            - --service-namespace=operators
            - --requeue-duration=5m
            - --metrics-addr=:8080
            - --health-addr=:8081
            - --log-level=INFO
            - --leader-elect
          env:
            - name: CLUSTER_NAME
              value: cluster.local
          image: ghcr.io/mariadb-operator/mariadb-operator:25.10.4
          imagePullPolicy: IfNotPresent
          name: cert-controller
          ports:
            - containerPort: 8080
              name: metrics
              protocol: TCP
            - containerPort: 8081
              name: health
              protocol: TCP
          readinessProbe:
            httpGet:
              path: /readyz
              port: 8081
            initialDelaySeconds: 2
            periodSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
      priorityClassName: openstack-infrastructure
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: mariadb-operator-cert-controller-cert-controller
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
              app.kubernetes.io/name: mariadb-operator-cert-controller
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
---
# kubernetes:apps/v1:Deployment mariadb-operator-chart/Deployment/operators/mariadb-operator-webhook
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-webhook
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-webhook
  namespace: operators
spec:
  minReadySeconds: 5
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb-operator
      app.kubernetes.io/name: mariadb-operator-webhook
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mariadb-operator
        app.kubernetes.io/name: mariadb-operator-webhook
    spec:
      automountServiceAccountToken: true
      containers:
        - args:
            - webhook
            - --ca-cert-path=/tmp/k8s-webhook-server/certificate-authority/tls.crt
            - --cert-dir=/tmp/k8s-webhook-server/serving-certs
            - --dns-name=mariadb-operator-webhook.operators.svc
            - --port=9443
            - --metrics-addr=:8080
            - --health-addr=:8081
            - --log-level=INFO
          image: ghcr.io/mariadb-operator/mariadb-operator:25.10.4
          imagePullPolicy: IfNotPresent
          name: webhook
          ports:
            - containerPort: 9443
              name: https
              protocol: TCP
            - containerPort: 8080
              name: metrics
              protocol: TCP
            - containerPort: 8081
              name: health
              protocol: TCP
          readinessProbe:
            httpGet:
              path: /readyz
              port: 8081
            initialDelaySeconds: 2
            periodSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /tmp/k8s-webhook-server/certificate-authority
              name: ca
              readOnly: true
            - mountPath: /tmp/k8s-webhook-server/serving-certs
              name: cert
              readOnly: true
      priorityClassName: openstack-infrastructure
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: mariadb-operator-webhook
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
              app.kubernetes.io/name: mariadb-operator-webhook
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
      volumes:
        - name: ca
          secret:
            defaultMode: 420
            secretName: mariadb-operator-webhook-ca
        - name: cert
          secret:
            defaultMode: 420
            secretName: mariadb-operator-webhook-cert
---
# kubernetes:core/v1:ConfigMap mariadb-operator-chart/ConfigMap/operators/mariadb-operator-env
apiVersion: v1
data:
  MARIADB_DEFAULT_VERSION: "11.8"
  MARIADB_GALERA_LIB_PATH: /usr/lib/galera/libgalera_smm.so
  MARIADB_OPERATOR_IMAGE: ghcr.io/mariadb-operator/mariadb-operator:25.10.4
  RELATED_IMAGE_EXPORTER: prom/mysqld-exporter:v0.15.1
  RELATED_IMAGE_EXPORTER_MAXSCALE: docker-registry2.mariadb.com/mariadb/maxscale-prometheus-exporter-ubi:v0.0.1
  RELATED_IMAGE_MARIADB: docker-registry1.mariadb.com/library/mariadb:11.8.5
  RELATED_IMAGE_MARIADB_NAME: docker-registry1.mariadb.com/library/mariadb
  RELATED_IMAGE_MAXSCALE: docker-registry2.mariadb.com/mariadb/maxscale:23.08.5
kind: ConfigMap
metadata:
  name: mariadb-operator-env
  namespace: operators
---
# kubernetes:core/v1:Service mariadb-operator-chart/Service/operators/mariadb-operator-webhook
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-webhook
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-webhook
  namespace: operators
spec:
  ports:
    - port: 443
      protocol: TCP
      targetPort: 9443
  selector:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/name: mariadb-operator-webhook
---
# kubernetes:core/v1:ServiceAccount mariadb-operator-chart/ServiceAccount/operators/mariadb-operator
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator
  namespace: operators
---
# kubernetes:core/v1:ServiceAccount mariadb-operator-chart/ServiceAccount/operators/mariadb-operator-cert-controller-cert-controller
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-cert-controller
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-cert-controller-cert-controller
  namespace: operators
---
# kubernetes:core/v1:ServiceAccount mariadb-operator-chart/ServiceAccount/operators/mariadb-operator-webhook
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-webhook
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-webhook
  namespace: operators
---
# kubernetes:policy/v1:PodDisruptionBudget mariadb-operator-chart/PodDisruptionBudget/operators/mariadb-operator
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator
  namespace: operators
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb-operator
      app.kubernetes.io/name: mariadb-operator
---
# kubernetes:policy/v1:PodDisruptionBudget mariadb-operator-chart/PodDisruptionBudget/operators/mariadb-operator-cert-controller
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-cert-controller
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-cert-controller
  namespace: operators
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb-operator
      app.kubernetes.io/name: mariadb-operator-cert-controller
---
# kubernetes:policy/v1:PodDisruptionBudget mariadb-operator-chart/PodDisruptionBudget/operators/mariadb-operator-webhook
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: mariadb-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: mariadb-operator-webhook
    app.kubernetes.io/version: 25.10.4
    helm.sh/chart: mariadb-operator-25.10.4
  name: mariadb-operator-webhook
  namespace: operators
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: mariadb-operator
      app.kubernetes.io/name: mariadb-operator-webhook
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole mariadb-operator-chart/ClusterRole/mariadb-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mariadb-operator
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - watch
  - apiGroups:
      - ""
    resources:
      - events
      - secrets
      - serviceaccounts
      - services
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - ""
    resources:
      - persistentvolumeclaims
    verbs:
      - create
      - delete
      - deletecollection
      - list
      - patch
      - watch
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - delete
      - get
      - list
      - watch
      - patch
  - apiGroups:
      - ""
    resources:
      - pods/log
    verbs:
      - get
  - apiGroups:
      - apps
    resources:
      - deployments
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - apps
    resources:
      - statefulsets
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - watch
  - apiGroups:
      - authentication.k8s.io
    resources:
      - tokenreviews
    verbs:
      - create
  - apiGroups:
      - authorization.k8s.io
    resources:
      - subjectaccessreviews
    verbs:
      - create
  - apiGroups:
      - batch
    resources:
      - cronjobs
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - batch
    resources:
      - jobs
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - watch
  - apiGroups:
      - cert-manager.io
    resources:
      - certificates
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
      - endpointslices/restricted
    verbs:
      - create
      - get
      - list
      - patch
      - watch
  - apiGroups:
      - k8s.mariadb.com
    resources:
      - backups
      - connections
      - databases
      - grants
      - mariadbs
      - externalmariadbs
      - maxscales
      - physicalbackups
      - restores
      - sqljobs
      - users
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - update
      - watch
  - apiGroups:
      - k8s.mariadb.com
    resources:
      - backups/finalizers
      - connections/finalizers
      - databases/finalizers
      - grants/finalizers
      - mariadbs/finalizers
      - externalmariadbs/finalizers
      - maxscales/finalizers
      - physicalbackups/finalizers
      - restores/finalizers
      - sqljobs/finalizers
      - users/finalizers
    verbs:
      - update
  - apiGroups:
      - k8s.mariadb.com
    resources:
      - backups/status
      - connections/status
      - databases/status
      - grants/status
      - mariadbs/status
      - externalmariadbs/status
      - maxscales/status
      - physicalbackups/status
      - restores/status
      - sqljobs/status
      - users/status
    verbs:
      - get
      - patch
      - update
  - apiGroups:
      - k8s.mariadb.com
    resources:
      - maxscale
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - monitoring.coreos.com
    resources:
      - servicemonitors
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - policy
    resources:
      - poddisruptionbudgets
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - rbac.authorization.k8s.io
    resources:
      - clusterrolebindings
      - rolebindings
      - roles
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - snapshot.storage.k8s.io
    resources:
      - volumesnapshots
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole mariadb-operator-chart/ClusterRole/mariadb-operator-agent-bindings
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mariadb-operator-agent-bindings
rules:
  - apiGroups:
      - rbac.authorization.k8s.io
    resources:
      - clusterrolebindings
    verbs:
      - create
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole mariadb-operator-chart/ClusterRole/mariadb-operator-cert-controller
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: mariadb-operator-cert-controller
rules:
  - apiGroups:
      - admissionregistration.k8s.io
    resources:
      - validatingwebhookconfigurations
      - mutatingwebhookconfigurations
    verbs:
      - get
      - list
      - update
      - patch
      - watch
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - create
      - list
      - patch
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
      - endpointslices/restricted
    verbs:
      - get
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole mariadb-operator-chart/ClusterRole/mariadb-operator-edit
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: mariadb-operator-edit
rules:
  - apiGroups:
      - k8s.mariadb.com
    resources:
      - "*"
    verbs:
      - create
      - update
      - patch
      - delete
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole mariadb-operator-chart/ClusterRole/mariadb-operator-view
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: mariadb-operator-view
rules:
  - apiGroups:
      - k8s.mariadb.com
    resources:
      - "*"
    verbs:
      - get
      - list
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding mariadb-operator-chart/ClusterRoleBinding/mariadb-operator-agent-bindings
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mariadb-operator-agent-bindings
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: mariadb-operator-agent-bindings
subjects:
  - kind: ServiceAccount
    name: mariadb-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding mariadb-operator-chart/ClusterRoleBinding/mariadb-operator-cert-controller
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mariadb-operator-cert-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: mariadb-operator-cert-controller
subjects:
  - kind: ServiceAccount
    name: mariadb-operator-cert-controller-cert-controller
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding mariadb-operator-chart/ClusterRoleBinding/mariadb-operator:auth-delegator
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: mariadb-operator:auth-delegator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:auth-delegator
subjects:
  - kind: ServiceAccount
    name: mariadb-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:Role mariadb-operator-chart/Role/operators/mariadb-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mariadb-operator
  namespace: operators
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - get
      - list
      - watch
      - create
      - update
      - patch
      - delete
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
---
# kubernetes:rbac.authorization.k8s.io/v1:Role mariadb-operator-chart/Role/operators/mariadb-operator-cert-controller
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mariadb-operator-cert-controller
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
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding mariadb-operator-chart/RoleBinding/openstack/mariadb-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mariadb-operator
  namespace: openstack
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: mariadb-operator
subjects:
  - kind: ServiceAccount
    name: mariadb-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding mariadb-operator-chart/RoleBinding/operators/mariadb-operator
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mariadb-operator
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mariadb-operator
subjects:
  - kind: ServiceAccount
    name: mariadb-operator
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding mariadb-operator-chart/RoleBinding/operators/mariadb-operator-cert-controller
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mariadb-operator-cert-controller
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mariadb-operator-cert-controller
subjects:
  - kind: ServiceAccount
    name: mariadb-operator-cert-controller-cert-controller
    namespace: operators
