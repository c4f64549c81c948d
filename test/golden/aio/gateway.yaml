# kubernetes:cert-manager.io/v1:Certificate gateway-certificate
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: gateway-certificate
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: genestack
  name: gateway-certificate
  namespace: openstack
spec:
  dnsNames:
    - identity.genestack.test
    - image.genestack.test
    - placement.genestack.test
    - key-manager.genestack.test
    - block-storage.genestack.test
    - network.genestack.test
    - compute.genestack.test
    - novnc.genestack.test
    - orchestration.genestack.test
    - cloudformation.genestack.test
    - dashboard.genestack.test
    - skyline.genestack.test
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: authority
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: gateway-certificate
---
# kubernetes:gateway.envoyproxy.io/v1alpha1:BackendTrafficPolicy gateway-services
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: services
    app.kubernetes.io/instance: gateway
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: envoy
    app.kubernetes.io/part-of: genestack
  name: gateway
  namespace: openstack
spec:
  circuitBreaker:
    maxConnections: 10000
    maxParallelRequests: 10000
    maxPendingRequests: 10000
  healthCheck:
    passive:
      baseEjectionTime: 30s
      consecutive5XxErrors: 0
      consecutiveLocalOriginFailures: 1
      maxEjectionPercent: 50
      splitExternalLocalOriginErrors: true
  retry:
    numRetries: 3
    retryOn:
      triggers:
        - connect-failure
  targetRefs:
    - group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
  timeout:
    tcp:
      connectTimeout: 3s
---
# kubernetes:gateway.envoyproxy.io/v1alpha1:ClientTrafficPolicy gateway-clients
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: ClientTrafficPolicy
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: clients
    app.kubernetes.io/instance: gateway
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: envoy
    app.kubernetes.io/part-of: genestack
  name: gateway
  namespace: openstack
spec:
  headers:
    earlyRequestHeaders:
      remove:
        - Forwarded
        - X-Forwarded-For
        - X-Forwarded-Host
        - X-Forwarded-Prefix
    lateResponseHeaders:
      set:
        - name: Strict-Transport-Security
          value: max-age=31536000
  path:
    disableMergeSlashes: true
    escapedSlashesAction: KeepUnchanged
  targetRefs:
    - group: gateway.networking.k8s.io
      kind: Gateway
      name: gateway
  timeout:
    http:
      streamIdleTimeout: 1h
---
# kubernetes:gateway.networking.k8s.io/v1:Gateway gateway
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: jsonpath={.status.addresses}
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: gateway
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: genestack
  name: gateway
  namespace: openstack
spec:
  gatewayClassName: genestack
  listeners:
    - hostname: "*.genestack.test"
      name: http
      port: 80
      protocol: HTTP
    - hostname: "*.genestack.test"
      name: https
      port: 443
      protocol: HTTPS
      tls:
        certificateRefs:
          - kind: Secret
            name: gateway-certificate
        mode: Terminate
---
# kubernetes:gateway.networking.k8s.io/v1:HTTPRoute gateway-redirect
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: gateway-redirect
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: genestack
  name: gateway-redirect
  namespace: openstack
spec:
  hostnames:
    - "*.genestack.test"
  parentRefs:
    - name: gateway
      sectionName: http
  rules:
    - filters:
        - requestRedirect:
            scheme: https
            statusCode: 301
          type: RequestRedirect
