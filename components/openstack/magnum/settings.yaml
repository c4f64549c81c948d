magnum:
  description: Magnum, the container infrastructure service.
magnum.managementCluster:
  description: Secret with the kubeconfig of a Cluster API management cluster.
  example: cluster-api
