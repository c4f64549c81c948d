# kubernetes:admissionregistration.k8s.io/v1:ValidatingAdmissionPolicy genestack-crds/ValidatingAdmissionPolicy/safe-upgrades.gateway.networking.k8s.io
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
  name: safe-upgrades.gateway.networking.k8s.io
  namespace: default
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups:
          - apiextensions.k8s.io
        apiVersions:
          - v1
        operations:
          - CREATE
          - UPDATE
        resources:
          - "*"
  validations:
    - expression: object.spec.group != 'gateway.networking.k8s.io' || oldObject == null || ( has(object.metadata.annotations) && object.metadata.annotations.exists(k, k == 'gateway.networking.k8s.io/channel') && object.metadata.annotations['gateway.networking.k8s.io/channel'] == 'standard' ) || ( oldObject != null && has(oldObject.metadata.annotations) && oldObject.metadata.annotations.exists(k, k == 'gateway.networking.k8s.io/channel') && oldObject.metadata.annotations['gateway.networking.k8s.io/channel'] == 'experimental' )
      message: Installing experimental CRDs on top of standard channel CRDs is prohibited by default. Uninstall ValidatingAdmissionPolicy safe-upgrades.gateway.networking.k8s.io to install experimental CRDs on top of standard channel CRDs.
      reason: Invalid
    - expression: object.spec.group != 'gateway.networking.k8s.io' || (has(object.metadata.annotations) && object.metadata.annotations.exists(k, k == 'gateway.networking.k8s.io/bundle-version') && ( matches(object.metadata.annotations['gateway.networking.k8s.io/bundle-version'], '-(rc)') || ( !matches(object.metadata.annotations['gateway.networking.k8s.io/bundle-version'], 'v1.[0-5].\\d+') && !matches(object.metadata.annotations['gateway.networking.k8s.io/bundle-version'], 'v0') ) ))
      message: Installing CRDs with version before v1.5.0 is prohibited by default. Uninstall ValidatingAdmissionPolicy safe-upgrades.gateway.networking.k8s.io to install older versions.
      reason: Invalid
---
# kubernetes:admissionregistration.k8s.io/v1:ValidatingAdmissionPolicyBinding genestack-crds/ValidatingAdmissionPolicyBinding/safe-upgrades.gateway.networking.k8s.io
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  annotations:
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
  name: safe-upgrades.gateway.networking.k8s.io
  namespace: default
spec:
  matchResources:
    resourceRules:
      - apiGroups:
          - apiextensions.k8s.io
        apiVersions:
          - v1
        operations:
          - CREATE
          - UPDATE
        resources:
          - customresourcedefinitions
  policyName: safe-upgrades.gateway.networking.k8s.io
  validationActions:
    - Deny
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition genestack-crds/CustomResourceDefinition/backendtrafficpolicies.gateway.envoyproxy.io
contentHash: 614d8522073ed717
kind: CustomResourceDefinition
metadata:
  name: backendtrafficpolicies.gateway.envoyproxy.io
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition genestack-crds/CustomResourceDefinition/clienttrafficpolicies.gateway.envoyproxy.io
contentHash: e5aae4f9692391c1
kind: CustomResourceDefinition
metadata:
  name: clienttrafficpolicies.gateway.envoyproxy.io
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition genestack-crds/CustomResourceDefinition/gatewayclasses.gateway.networking.k8s.io
contentHash: 60d63f355d756b9b
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition genestack-crds/CustomResourceDefinition/gateways.gateway.networking.k8s.io
contentHash: 3db0352907f9e7e7
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition genestack-crds/CustomResourceDefinition/httproutes.gateway.networking.k8s.io
contentHash: 18d77d6db4a7e579
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
---
# kubernetes:apiextensions.k8s.io/v1:CustomResourceDefinition genestack-crds/CustomResourceDefinition/referencegrants.gateway.networking.k8s.io
contentHash: df1c3e1847811f7c
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
---
# kubernetes:apps/v1:Deployment genestack-chart/Deployment/operators/envoy-gateway
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    genestack.io/installed-by-cloud: "true"
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    control-plane: envoy-gateway
    helm.sh/chart: gateway-helm-1.9.1
  name: envoy-gateway
  namespace: operators
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: genestack
      app.kubernetes.io/name: gateway-helm
      control-plane: envoy-gateway
  template:
    metadata:
      annotations:
        genestack.io/definitions: gatewayclasses gateways httproutes referencegrants clienttrafficpolicies backendtrafficpolicies
        prometheus.io/port: "19001"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/instance: genestack
        app.kubernetes.io/name: gateway-helm
        control-plane: envoy-gateway
    spec:
      automountServiceAccountToken: true
      containers:
        - args:
            - server
            - --config-path=/config/envoy-gateway.yaml
          env:
            - name: ENVOY_GATEWAY_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: KUBERNETES_CLUSTER_DOMAIN
              value: cluster.local
          image: genestack.local/envoy-gateway:1.9.1
          imagePullPolicy: IfNotPresent
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8081
            periodSeconds: 20
            successThreshold: 1
            timeoutSeconds: 10
          name: envoy-gateway
          ports:
            - containerPort: 18000
              name: grpc
            - containerPort: 18001
              name: ratelimit
            - containerPort: 18002
              name: wasm
            - containerPort: 19001
              name: metrics
          readinessProbe:
            httpGet:
              path: /readyz
              port: 8081
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 10m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
          startupProbe:
            failureThreshold: 300
            httpGet:
              path: /healthz
              port: 8081
            periodSeconds: 1
            successThreshold: 1
            timeoutSeconds: 10
          volumeMounts:
            - mountPath: /config
              name: envoy-gateway-config
              readOnly: true
            - mountPath: /certs
              name: certs
              readOnly: true
            - mountPath: /var/lib/eg/wasm
              name: wasm-cache
      priorityClassName: openstack-infrastructure
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: envoy-gateway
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
              control-plane: envoy-gateway
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
      volumes:
        - configMap:
            defaultMode: 420
            name: envoy-gateway-config
          name: envoy-gateway-config
        - name: certs
          secret:
            secretName: envoy-gateway
        - emptyDir: {}
          name: wasm-cache
---
# kubernetes:batch/v1:Job genestack-chart/Job/operators/genestack-gateway-helm-certgen
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    pulumi.com/replaceUnready: "true"
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-certgen
  namespace: operators
spec:
  backoffLimit: 1
  completions: 1
  parallelism: 1
  template:
    metadata:
      labels:
        app: certgen
    spec:
      automountServiceAccountToken: true
      containers:
        - args:
            - --disable-topology-injector
          command:
            - envoy-gateway
            - certgen
          env:
            - name: ENVOY_GATEWAY_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: KUBERNETES_CLUSTER_DOMAIN
              value: cluster.local
          image: genestack.local/envoy-gateway:1.9.1
          imagePullPolicy: IfNotPresent
          name: envoy-gateway-certgen
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            privileged: false
            readOnlyRootFilesystem: true
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
      restartPolicy: Never
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: genestack-gateway-helm-certgen
---
# kubernetes:core/v1:ConfigMap genestack-chart/ConfigMap/operators/envoy-gateway-config
apiVersion: v1
data:
  envoy-gateway.yaml: |
    apiVersion: gateway.envoyproxy.io/v1alpha1
    kind: EnvoyGateway
    envoyProxy:
      provider:
        kubernetes:
          envoyDeployment:
            container:
              image: genestack.local/envoy:1.39.1
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
            patch:
              type: StrategicMerge
              value:
                spec:
                  template:
                    spec:
                      containers:
                      - livenessProbe:
                          timeoutSeconds: 10
                        name: envoy
                        readinessProbe:
                          timeoutSeconds: 10
                        startupProbe:
                          timeoutSeconds: 10
                      - livenessProbe:
                          timeoutSeconds: 10
                        name: shutdown-manager
                        readinessProbe:
                          timeoutSeconds: 10
                        startupProbe:
                          timeoutSeconds: 10
                      priorityClassName: openstack-infrastructure
            pod:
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
                    app.kubernetes.io/component: proxy
                    app.kubernetes.io/name: envoy
                matchLabelKeys:
                - pod-template-hash
                maxSkew: 1
                nodeTaintsPolicy: Honor
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: DoNotSchedule
              - labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: proxy
                    app.kubernetes.io/name: envoy
                maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
          envoyHpa:
            behavior:
              scaleDown:
                stabilizationWindowSeconds: 3600
            maxReplicas: 3
            minReplicas: 1
          envoyService:
            externalTrafficPolicy: Local
            type: LoadBalancer
        type: Kubernetes
      shutdown:
        healthCheckFailureDelay: 30s
        minDrainDuration: 30s
      telemetry:
        accessLog:
          settings:
          - format:
              json:
                :authority: '%REQ(:AUTHORITY)%'
                bytes_received: '%BYTES_RECEIVED%'
                bytes_sent: '%BYTES_SENT%'
                downstream_remote_address: '%DOWNSTREAM_REMOTE_ADDRESS%'
                duration: '%DURATION%'
                method: '%REQ(:METHOD)%'
                response_code: '%RESPONSE_CODE%'
                response_code_details: '%RESPONSE_CODE_DETAILS%'
                response_flags: '%RESPONSE_FLAGS%'
                start_time: '%START_TIME%'
                upstream_host: '%UPSTREAM_HOST%'
                upstream_transport_failure_reason: '%UPSTREAM_TRANSPORT_FAILURE_REASON%'
                user-agent: '%REQ(USER-AGENT)%'
                x-envoy-origin-path: '%PATH(NQ:ORIG_OR_PATH)%'
                x-forwarded-for: '%REQ(X-FORWARDED-FOR)%'
                x-openstack-request-id: '%RESP(X-OPENSTACK-REQUEST-ID)%'
              type: JSON
            sinks:
            - file:
                path: /dev/stdout
              type: File
    extensionApis: {}
    gateway:
      controllerName: gateway.envoyproxy.io/genestack
    logging:
      level:
        default: info
    provider:
      kubernetes:
        rateLimitDeployment:
          container:
            image: docker.io/envoyproxy/ratelimit:8fe6ea42
          patch:
            type: StrategicMerge
            value:
              spec:
                template:
                  spec:
                    containers:
                    - imagePullPolicy: IfNotPresent
                      name: envoy-ratelimit
        shutdownManager:
          image: genestack.local/envoy-gateway:1.9.1
      type: Kubernetes
    proxyTopologyInjector:
      disabled: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: envoy-gateway-config
  namespace: operators
---
# kubernetes:core/v1:Service genestack-chart/Service/operators/envoy-gateway
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    control-plane: envoy-gateway
    helm.sh/chart: gateway-helm-1.9.1
  name: envoy-gateway
  namespace: operators
spec:
  ports:
    - name: grpc
      port: 18000
      targetPort: 18000
    - name: ratelimit
      port: 18001
      targetPort: 18001
    - name: wasm
      port: 18002
      targetPort: 18002
    - name: metrics
      port: 19001
      targetPort: 19001
  selector:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/name: gateway-helm
    control-plane: envoy-gateway
  type: ClusterIP
---
# kubernetes:core/v1:ServiceAccount genestack-chart/ServiceAccount/operators/envoy-gateway
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: envoy-gateway
  namespace: operators
---
# kubernetes:core/v1:ServiceAccount genestack-chart/ServiceAccount/operators/genestack-gateway-helm-certgen
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-certgen
  namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRole genestack-chart/ClusterRole/genestack-gateway-helm-envoy-gateway-role
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-envoy-gateway-role
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
      - namespaces
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - gateway.networking.k8s.io
    resources:
      - gatewayclasses
    verbs:
      - get
      - list
      - patch
      - update
      - watch
  - apiGroups:
      - gateway.networking.k8s.io
    resources:
      - gatewayclasses/status
    verbs:
      - update
  - apiGroups:
      - multicluster.x-k8s.io
    resources:
      - serviceimports
    verbs:
      - get
      - list
      - watch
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
  - apiGroups:
      - apps
    resources:
      - deployments
      - daemonsets
    verbs:
      - get
      - list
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
      - gateway.envoyproxy.io
    resources:
      - envoyproxies
      - envoypatchpolicies
      - clienttrafficpolicies
      - backendtrafficpolicies
      - securitypolicies
      - envoyextensionpolicies
      - backends
      - httproutefilters
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - gateway.envoyproxy.io
    resources:
      - envoyproxies/status
      - envoypatchpolicies/status
      - clienttrafficpolicies/status
      - backendtrafficpolicies/status
      - securitypolicies/status
      - envoyextensionpolicies/status
      - backends/status
    verbs:
      - update
  - apiGroups:
      - gateway.networking.k8s.io
    resources:
      - gateways
      - listenersets
      - grpcroutes
      - httproutes
      - referencegrants
      - tcproutes
      - tlsroutes
      - udproutes
      - backendtlspolicies
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - gateway.networking.k8s.io
    resources:
      - gateways/status
      - listenersets/status
      - grpcroutes/status
      - httproutes/status
      - tcproutes/status
      - tlsroutes/status
      - udproutes/status
      - backendtlspolicies/status
    verbs:
      - update
---
# kubernetes:rbac.authorization.k8s.io/v1:ClusterRoleBinding genestack-chart/ClusterRoleBinding/genestack-gateway-helm-envoy-gateway-rolebinding
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-envoy-gateway-rolebinding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: genestack-gateway-helm-envoy-gateway-role
subjects:
  - kind: ServiceAccount
    name: envoy-gateway
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:Role genestack-chart/Role/operators/genestack-gateway-helm-certgen
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-certgen
  namespace: operators
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - get
      - create
      - update
---
# kubernetes:rbac.authorization.k8s.io/v1:Role genestack-chart/Role/operators/genestack-gateway-helm-infra-manager
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-infra-manager
  namespace: operators
rules:
  - apiGroups:
      - ""
    resources:
      - serviceaccounts
      - services
      - configmaps
    verbs:
      - create
      - get
      - list
      - delete
      - deletecollection
      - patch
      - watch
  - apiGroups:
      - apps
    resources:
      - deployments
      - daemonsets
    verbs:
      - create
      - get
      - list
      - delete
      - deletecollection
      - patch
      - watch
  - apiGroups:
      - autoscaling
    resources:
      - horizontalpodautoscalers
    verbs:
      - create
      - get
      - list
      - delete
      - deletecollection
      - patch
      - watch
  - apiGroups:
      - policy
    resources:
      - poddisruptionbudgets
    verbs:
      - create
      - get
      - list
      - delete
      - deletecollection
      - patch
      - watch
  - apiGroups:
      - certificates.k8s.io
    resources:
      - clustertrustbundles
    verbs:
      - list
      - get
      - watch
---
# kubernetes:rbac.authorization.k8s.io/v1:Role genestack-chart/Role/operators/genestack-gateway-helm-leader-election-role
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-leader-election-role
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
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding genestack-chart/RoleBinding/operators/genestack-gateway-helm-certgen
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-certgen
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: genestack-gateway-helm-certgen
subjects:
  - kind: ServiceAccount
    name: genestack-gateway-helm-certgen
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding genestack-chart/RoleBinding/operators/genestack-gateway-helm-infra-manager
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-infra-manager
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: genestack-gateway-helm-infra-manager
subjects:
  - kind: ServiceAccount
    name: envoy-gateway
    namespace: operators
---
# kubernetes:rbac.authorization.k8s.io/v1:RoleBinding genestack-chart/RoleBinding/operators/genestack-gateway-helm-leader-election-rolebinding
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: gateway-helm
    app.kubernetes.io/version: 1.9.1
    helm.sh/chart: gateway-helm-1.9.1
  name: genestack-gateway-helm-leader-election-rolebinding
  namespace: operators
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: genestack-gateway-helm-leader-election-role
subjects:
  - kind: ServiceAccount
    name: envoy-gateway
    namespace: operators
---
# kubernetes:gateway.networking.k8s.io/v1:GatewayClass genestack
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: class
    app.kubernetes.io/instance: genestack
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: envoy
    app.kubernetes.io/part-of: genestack
  name: genestack
spec:
  controllerName: gateway.envoyproxy.io/genestack
