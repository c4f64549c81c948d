name: genestack
description: An OpenStack cloud on Kubernetes
runtime:
  name: nodejs
  options:
    typescript: false
    # The SDK makes much short-lived garbage, which a larger young generation collects in less time.
    nodeargs: --import tsx --max-semi-space-size=128
main: index.ts
config:
  genestack:footprint:
    description: "Default sizes and replica counts: base for highly available production, aio for one small machine."
  genestack:domain:
    description: DNS domain of the public endpoints, or a node's IPv4 address to use NodePorts instead.
  genestack:region:
    description: Name of the OpenStack region.
    default: RegionOne
  genestack:clusterDomain:
    description: DNS domain of the Kubernetes cluster (the kubelet's clusterDomain).
    default: cluster.local
  genestack:moveToCluster:
    description: UID of the namespace kube-system in a cluster that the cloud may move to. Any other new cluster is refused.
    default: ""
  genestack:nodes:
    description: Node labels and tolerations for control-plane, compute and network pods.
    default: {}
  genestack:gateway:
    description: Gateway that routes public hostnames to the services. Set certificate to create one, or name and namespace to use an existing one.
    default: {}
  genestack:internalTls:
    description: Whether connections between the services, and to MariaDB, RabbitMQ and memcached, use TLS. To use an existing ClusterIssuer, set issuer to its name.
    default: "false"
  genestack:imageRegistry:
    description: Registry that holds all images. If empty, the public registries are used.
    default: ""
  genestack:imageRegistryLogin:
    description: Credentials for imageRegistry. Set them with pulumi config set --secret --path.
    default: {}
  genestack:storageClass:
    description: StorageClass of all volumes. If empty, the cluster's default is used.
    default: ""
  genestack:retainData:
    description: Whether databases, images, keys and vhosts are kept when the stack is destroyed.
    default: "true"
  genestack:services:
    description: OpenStack services to deploy.
    default: [keystone, glance, placement, barbican, cinder, neutron, nova, heat, horizon, skyline]
  genestack:backup:
    description: Target, schedule and retention of the database backups.
    default: {}
  genestack:restore:
    description: The restore that the next update performs, once. genestack restore writes this setting.
    default: {}
  genestack:monitoring:
    description: Prometheus, Alertmanager, alerts and dashboards.
    default: {}
  genestack:containers:
    description: Default resource requests and autoscaling target of the services.
    default: {}
  genestack:mariadbOperator:
    description: The MariaDB operator.
    default: {}
  genestack:rabbitmqOperators:
    description: RabbitMQ's cluster operator and messaging topology operator.
    default: {}
  genestack:database:
    description: MariaDB.
    default: {}
  genestack:queue:
    description: RabbitMQ.
    default: {}
  genestack:cache:
    description: memcached.
    default: {}
  genestack:keystone:
    description: Keystone, the identity service.
    default: {}
  genestack:glance:
    description: Glance, the image service.
    default: {}
  genestack:placement:
    description: Placement, the resource inventory.
    default: {}
  genestack:barbican:
    description: Barbican, the key manager.
    default: {}
  genestack:neutron:
    description: Neutron, the networking service, with OVN.
    default: {}
  genestack:cinder:
    description: Cinder, the block storage service.
    default: {}
  genestack:nova:
    description: Nova, the compute service.
    default: {}
  genestack:heat:
    description: Heat, the orchestration service.
    default: {}
  genestack:designate:
    description: Designate, the DNS service.
    default: {}
  genestack:octavia:
    description: Octavia, the load balancing service.
    default: {}
  genestack:masakari:
    description: Masakari, the instance high availability service.
    default: {}
  genestack:magnum:
    description: Magnum, the container infrastructure service.
    default: {}
  genestack:ironic:
    description: Ironic, the bare metal service.
    default: {}
  genestack:gnocchi:
    description: Gnocchi, the metric store.
    default: {}
  genestack:ceilometer:
    description: Ceilometer, the telemetry collector.
    default: {}
  genestack:cloudkitty:
    description: CloudKitty, the rating service.
    default: {}
  genestack:zaqar:
    description: Zaqar, the messaging service.
    default: {}
  genestack:blazar:
    description: Blazar, the reservation service.
    default: {}
  genestack:freezer:
    description: Freezer, the backup service.
    default: {}
  genestack:horizon:
    description: Horizon, the dashboard.
    default: {}
  genestack:skyline:
    description: Skyline, the alternative dashboard.
    default: {}
