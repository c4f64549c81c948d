# kubernetes:cert-manager.io/v1:Certificate authority
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: issuer
    app.kubernetes.io/instance: authority
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: authority
  namespace: openstack
spec:
  commonName: Genestack authority
  duration: 87600h
  isCA: true
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: authority-self
  privateKey:
    algorithm: ECDSA
    rotationPolicy: Never
    size: 256
  secretName: authority
---
# kubernetes:cert-manager.io/v1:Issuer authority-issuer
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: issuer
    app.kubernetes.io/instance: authority
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: authority
  namespace: openstack
spec:
  ca:
    secretName: authority
---
# kubernetes:cert-manager.io/v1:Issuer authority-self-issuer
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  annotations:
    pulumi.com/deletionPropagationPolicy: background
    pulumi.com/waitFor: condition=Ready
  labels:
    app.kubernetes.io/component: issuer
    app.kubernetes.io/instance: authority-self
    app.kubernetes.io/managed-by: pulumi
    app.kubernetes.io/name: cert-manager
    app.kubernetes.io/part-of: genestack
  name: authority-self
  namespace: openstack
spec:
  selfSigned: {}
