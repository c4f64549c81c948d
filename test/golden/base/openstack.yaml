# kubernetes:core/v1:Namespace openstack
apiVersion: v1
kind: Namespace
metadata:
  annotations:
    genestack.io/shipped-release: "2026.1"
  labels:
    app.kubernetes.io/part-of: genestack
    pod-security.kubernetes.io/enforce: privileged
  name: openstack
