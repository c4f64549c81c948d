# kubernetes:scheduling.k8s.io/v1:PriorityClass openstack-infrastructure
apiVersion: scheduling.k8s.io/v1
description: Infrastructure of the OpenStack services.
kind: PriorityClass
metadata:
  name: openstack-infrastructure
value: 1000000
