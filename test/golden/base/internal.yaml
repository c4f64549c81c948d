# kubernetes:cert-manager.io/v1:Certificate barbican-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: barbican-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: barbican-tls
  namespace: openstack
spec:
  dnsNames:
    - barbican-api.openstack.svc
    - barbican-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: barbican-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate cache-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: cache-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: cache-tls
  namespace: openstack
spec:
  dnsNames:
    - cache.openstack.svc
    - cache.openstack.svc.cluster.local
  duration: 43800h
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: cache-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate cinder-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: cinder-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: cinder-tls
  namespace: openstack
spec:
  dnsNames:
    - cinder-api.openstack.svc
    - cinder-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: cinder-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate glance-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: glance-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: glance-tls
  namespace: openstack
spec:
  dnsNames:
    - glance-api.openstack.svc
    - glance-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: glance-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate heat-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: heat-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: heat-tls
  namespace: openstack
spec:
  dnsNames:
    - heat-api.openstack.svc
    - heat-api.openstack.svc.cluster.local
    - heat-cfn.openstack.svc
    - heat-cfn.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: heat-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate horizon-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: horizon-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: horizon-tls
  namespace: openstack
spec:
  dnsNames:
    - horizon-dashboard.openstack.svc
    - horizon-dashboard.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: horizon-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate internal
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: issuer
    app.kubernetes.io/instance: internal
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: internal
  namespace: operators
spec:
  commonName: Genestack internal
  duration: 87600h
  isCA: true
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal-self
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Never
    size: 256
  secretName: internal
---
# kubernetes:cert-manager.io/v1:Certificate internal-client-openstack
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: internal-client
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: internal-client
  namespace: openstack
spec:
  commonName: internal-client
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: internal-client
  usages:
    - client auth
---
# kubernetes:cert-manager.io/v1:Certificate internal-client-operators
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: internal-client
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: internal-client
  namespace: operators
spec:
  commonName: internal-client
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: internal-client
  usages:
    - client auth
---
# kubernetes:cert-manager.io/v1:Certificate keystone-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: keystone-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: keystone-tls
  namespace: openstack
spec:
  dnsNames:
    - keystone-api.openstack.svc
    - keystone-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: keystone-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate neutron-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: neutron-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: neutron-tls
  namespace: openstack
spec:
  dnsNames:
    - neutron-api.openstack.svc
    - neutron-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: neutron-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate nova-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: nova-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: nova-tls
  namespace: openstack
spec:
  dnsNames:
    - nova-api.openstack.svc
    - nova-api.openstack.svc.cluster.local
    - nova-metadata.openstack.svc
    - nova-metadata.openstack.svc.cluster.local
    - nova-novncproxy.openstack.svc
    - nova-novncproxy.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: nova-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate placement-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: placement-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: placement-tls
  namespace: openstack
spec:
  dnsNames:
    - placement-api.openstack.svc
    - placement-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: placement-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate queue-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: queue-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: queue-tls
  namespace: openstack
spec:
  dnsNames:
    - queue.openstack.svc
    - queue.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: queue-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate skyline-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: skyline-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: skyline-tls
  namespace: openstack
spec:
  dnsNames:
    - skyline-console.openstack.svc
    - skyline-console.openstack.svc.cluster.local
    - skyline-api.openstack.svc
    - skyline-api.openstack.svc.cluster.local
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: skyline-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:Certificate token-cache-tls
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: certificate
    app.kubernetes.io/instance: token-cache-tls
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: token-cache-tls
  namespace: openstack
spec:
  dnsNames:
    - token-cache.openstack.svc
    - token-cache.openstack.svc.cluster.local
  duration: 43800h
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: internal
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Always
    size: 256
  secretName: token-cache-tls
  usages:
    - server auth
---
# kubernetes:cert-manager.io/v1:ClusterIssuer internal-issuer
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: issuer
    app.kubernetes.io/instance: internal
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: internal
spec:
  ca:
    secretName: internal
---
# kubernetes:cert-manager.io/v1:ClusterIssuer internal-self-issuer
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: issuer
    app.kubernetes.io/instance: internal-self
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: internal-self
spec:
  selfSigned: {}
