# kubernetes:core/v1:Namespace openstack-monitoring
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/part-of: genestack
    pod-security.kubernetes.io/enforce: restricted
  name: openstack-monitoring
