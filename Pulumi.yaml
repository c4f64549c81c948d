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
    description: "Sizes and counts: base (production, high availability) or aio (one small machine)."
  genestack:domain:
    description: Host name under which clients reach the cloud, or an IPv4 address of its nodes, whose ports are the APIs' then.
  genestack:region:
    description: Name of the OpenStack region.
    default: RegionOne
  genestack:clusterDomain:
    description: DNS domain of the Kubernetes cluster (the kubelet's clusterDomain).
    default: cluster.local
  genestack:moveToCluster:
    description: UID of the namespace kube-system in another cluster that the cloud may move to; any other cluster is refused.
    default: ""
  genestack:nodes:
    description: "Placement: controlPlane, compute and network, each with labels (a node selector) and tolerations (as in a pod)."
    default: {}
  genestack:gateway:
    description: >-
      What leads to the services under their names: certificate with acme (server, ca, email, dns), authority (secret), issuer and
      kind, or secret, and the class of the Gateway, where not Envoy Gateway is to be installed; or name, namespace and listener
      of one that is there. An address as domain has none. Also patches and, with the installed Envoy Gateway, proxyProtocol,
      externalTrafficPolicy (Local or Cluster), controller.patches, envoy.service and envoy.deployment.
    default: {}
  genestack:internalTls:
    description: >-
      Whether services speak TLS with each other, and with database, queue and cache: true, false, or issuer, a ClusterIssuer of
      the cluster's own cert-manager.
    default: "false"
  genestack:imageRegistry:
    description: Registry that holds all images; the public ones where empty.
    default: ""
  genestack:imageRegistryLogin:
    description: "Of a registry that asks for it: username, password. Encrypted: pulumi config set --secret --path."
    default: {}
  genestack:storageClass:
    description: StorageClass of every volume; the cluster's default where empty.
    default: ""
  genestack:retainData:
    description: "Whether databases, images, keys and vhosts stay when the stack is destroyed: true or false."
    default: "true"
  genestack:services:
    description: OpenStack services to deploy.
    default: [keystone, glance, placement, barbican, cinder, neutron, nova, heat, horizon, skyline]
  genestack:backup:
    description: >-
      Restore points of all databases: target with type (volume with size, or s3 with endpoint, bucket, secret and region),
      schedule, keep.points, keep.days, patches.
    default: {}
  genestack:restore:
    description: "The restore point whose data the cloud is to have: point, at. Written by genestack restore."
    default: {}
  genestack:monitoring:
    description: "Metrics, alerts and dashboards: enabled, retention, storage.size, operator.install, operator.patches, exporters.patches, patches."
    default: {}
  genestack:containers:
    description: "Of services that do not say so: requests.cpu and requests.memory, autoscaleAt, a percentage of the CPU."
    default: {}
  genestack:mariadbOperator:
    description: "replicas, patches."
    default: {}
  genestack:rabbitmqOperators:
    description: "replicas, patches."
    default: {}
  genestack:database:
    description: "MariaDB: replicas, maxConnections, memory of a server, storage.size, proxy.checkSeconds, proxy.patches, patches."
    default: {}
  genestack:queue:
    description: "RabbitMQ: replicas, memory of a broker, storage.size, patches."
    default: {}
  genestack:cache:
    description: "memcached: replicas, memory in MiB, patches."
    default: {}
  genestack:keystone:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, domains, identityProviders, patches."
    default: {}
  genestack:glance:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, storage.size, storage.storageClass, stores, webServers, patches."
    default: {}
  genestack:placement:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches."
    default: {}
  genestack:barbican:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches."
    default: {}
  genestack:neutron:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches; datapath, tunnel, tunnelNetwork, mtu, providerNetworks, nodes, gateways; ovn.servers, ovn.storage.size, ovn.patches."
    default: {}
  genestack:cinder:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, backends, backup, patches."
    default: {}
  genestack:nova:
    description: >-
      release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches; compute.driver (libvirt or fake),
      compute.virtType, compute.nodes, compute.image; computeGroups.<name>.label and .config; console (novnc or none);
      migrationNetwork.
    default: {}
  genestack:heat:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, webServers, patches."
    default: {}
  genestack:designate:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, nameServers, pools, patches."
    default: {}
  genestack:octavia:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, amphora.image, amphora.subnet, amphora.flavor, patches."
    default: {}
  genestack:masakari:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, monitorsImage, patches."
    default: {}
  genestack:magnum:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, managementCluster, patches."
    default: {}
  genestack:ironic:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, agent, network, patches."
    default: {}
  genestack:gnocchi:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, storage.size, storage.storageClass, store, patches."
    default: {}
  genestack:ceilometer:
    description: "release, image, replicas.min, replicas.max, config, unchecked, resources, definitions, patches."
    default: {}
  genestack:cloudkitty:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, prices, patches."
    default: {}
  genestack:zaqar:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches."
    default: {}
  genestack:blazar:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches."
    default: {}
  genestack:freezer:
    description: "release, image, replicas.min, replicas.max, config, unchecked, policies, resources, patches."
    default: {}
  genestack:horizon:
    description: "release, image, replicas.min, replicas.max, config, unchecked, resources, patches."
    default: {}
  genestack:skyline:
    description: "release, image, replicas.min, replicas.max, config, unchecked, resources, patches."
    default: {}
