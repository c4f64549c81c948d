# With each service's settings.yaml, the text of docs/reference/settings.md, settings/stack.schema.json and Pulumi.yaml.
# Run `make reference` after a change.
#
# A key is a setting's path. NAME stands for a name that the user chooses, SERVICE for any service, and * for any parent.
# local/reference/settings.ts describes the fields.

footprint:
  description: "Default sizes and replica counts: base for highly available production, aio for one small machine."
  example: base
domain:
  description: DNS domain of the public endpoints, or a node's IPv4 address to use NodePorts instead.
  example: cloud.example.org
release:
  description: OpenStack release of all services that do not set their own. If empty, each service's default release is used. A new base must set it.
  example: "2026.1"
region:
  description: Name of the OpenStack region.
  example: dfw
clusterDomain:
  description: DNS domain of the Kubernetes cluster (the kubelet's clusterDomain).
  example: k8s.example
moveToCluster:
  description: UID of the namespace kube-system in a cluster that the cloud may move to. Any other new cluster is refused.
  example: 0b9f3a52-6c1d-4e7a-9f10-2d8c5b7e4a11
skipChecks:
  description: IDs of the checks whose findings are wrong for your cluster. A check that guards data cannot be skipped.
  example: [platform]
imageRegistry:
  description: Registry that holds all images. If empty, the public registries are used.
  example: registry.example.org/cloud
storageClass:
  description: StorageClass of all volumes. If empty, the cluster's default is used.
  example: fast
retainData:
  description: Whether databases, images, keys and vhosts are kept when the stack is destroyed.
  type: boolean
  alsoAccepts: { type: boolean }
  example: false
services:
  description: OpenStack services to deploy.
  example: [keystone, glance]
internalTls:
  description: Whether connections between the services, and to MariaDB, RabbitMQ and memcached, use TLS. To use an existing ClusterIssuer, set issuer to its name.
  default: "`false`; a new base must set it"
  type: boolean or object
  alsoAccepts: { type: boolean }
  whole: true
  example: { issuer: corp }
nodeCertificates:
  description: Whether each node has its own certificates for libvirt and OVN, and OVN enforces RBAC. Before you change it on a running cloud, read docs/reference/security.md.
  type: boolean
  alsoAccepts: { type: boolean }
  example: true
logFormat:
  description: Log format of the OpenStack services. A change restarts them.
  example: json
audit:
  description: Whether the APIs write CADF audit events to their logs.
  type: boolean
  alsoAccepts: { type: boolean }
  example: true

"*.patches":
  description: Strategic merge or JSON 6902 patches for the rendered objects, each with a kustomize-style target.
  whole: true
  example: [{ target: { kind: Deployment }, patch: { metadata: { labels: { team: cloud } } } }]

imageRegistryLogin:
  description: Credentials for imageRegistry. Set them with pulumi config set --secret --path.
imageRegistryLogin.username:
  description: User name.
  alsoAccepts: &encrypted { type: object, required: [secure] }
  example: puller
imageRegistryLogin.password:
  description: Password or token. It must be encrypted.
  alsoAccepts: *encrypted
  example: { secure: "v1:..." }

nodes:
  description: Node labels and tolerations for control-plane, compute and network pods.
nodes.controlPlane.labels:
  description: Node selector of all pods but the node agents.
  default: All nodes
  example: { openstack-control-plane: enabled }
nodes.compute.labels:
  description: Node selector of nova-compute and libvirt.
  default: "`nova.compute.nodes`"
  example: { openstack-compute-node: enabled }
nodes.network.labels:
  description: Node selector of the OVN agents, which then also run on the compute nodes.
  default: "`neutron.nodes`"
  example: { openstack-network-node: enabled }
"*.tolerations":
  description: Tolerations of these pods, as in a pod spec.
  whole: true
  example: [{ key: dedicated, value: openstack, effect: NoSchedule }]

gateway:
  description: Gateway that routes public hostnames to the services. Set certificate to create one, or name and namespace to use an existing one.
gateway.certificate:
  description: Source of the gateway's certificate. Set one of acme, authority, issuer and secret.
gateway.certificate.secret:
  description: Secret of type kubernetes.io/tls with a certificate that you provide and renew.
  example: cloud-tls
gateway.certificate.issuer:
  description: An issuer of the cluster's own cert-manager.
  example: corp
gateway.certificate.kind:
  description: Kind of that issuer.
  example: Issuer
gateway.certificate.acme.server:
  description: Directory URL of the ACME server.
  example: https://acme.example.org/directory
gateway.certificate.acme.email:
  description: Contact address of the ACME account.
  example: cloud@example.org
gateway.certificate.acme.ca:
  description: PEM certificate of the CA that signed the ACME server's certificate.
  default: The public CAs
  example: "-----BEGIN CERTIFICATE-----..."
gateway.certificate.acme.dns:
  description: cert-manager's dns01 solver.
  default: HTTP-01 challenges
  example: { route53: { region: eu-central-1 } }
gateway.certificate.authority.secret:
  description: Secret of type kubernetes.io/tls with your CA's certificate and key.
  default: The stack creates a CA
  example: corp-ca
gateway.class:
  description: An existing GatewayClass.
  default: The stack installs Envoy Gateway
  example: cilium
gateway.proxyProtocol:
  description: Whether the load balancer sends a PROXY protocol header. Not with class.
  default: "`false`"
  example: true
gateway.externalTrafficPolicy:
  description: Policy of Envoy's Service. Local preserves the client's address. Not with class.
  default: "`Local`"
  example: Cluster
gateway.envoy.service:
  description: Strategic merge patch for Envoy's Service. Not with class.
  whole: true
  example: { metadata: { annotations: { metallb.io/address-pool: public } } }
gateway.envoy.deployment:
  description: Strategic merge patch for Envoy's Deployment. Not with class.
  whole: true
  example: { metadata: { labels: { team: cloud } } }
gateway.name:
  description: Name of an existing Gateway.
  example: shared
gateway.namespace:
  description: Namespace of that Gateway.
  example: infra
gateway.listener:
  description: Its HTTPS listener.
  default: All listeners that accept the routes
  example: https

ceph:
  description: An existing Ceph cluster for images, volumes, volume backups, instance disks and object storage.
ceph.monitors:
  description: Addresses of the monitors, on port 3300 or 6789. Setting them enables all four pools.
  example: [10.0.0.1, 10.0.0.2, 10.0.0.3]
ceph.images.enabled:
  description: Whether Ceph stores images.
  example: false
ceph.images.secret:
  description: Secret with the user's keyring under the key keyring.
  example: glance-keyring
ceph.volumes.enabled:
  description: Whether Ceph stores volumes.
  example: false
ceph.volumes.secret:
  description: Secret with the user's keyring under the key keyring.
  example: cinder-keyring
ceph.backups.enabled:
  description: Whether Ceph stores volume backups. cinder.backup takes precedence.
  example: false
ceph.backups.secret:
  description: Secret with the user's keyring under the key keyring.
  example: cinder-backup-keyring
ceph.instances.enabled:
  description: Whether Ceph stores root and ephemeral disks.
  example: false
ceph.instances.secret:
  description: Secret with the user's keyring under the key keyring.
  example: nova-keyring
ceph.objectStorage.url:
  description: Public URL of an existing RADOS Gateway, which is added to the service catalog as Swift and S3.
  example: https://objects.example.org
ceph.objectStorage.internalUrl:
  description: Its URL for pods, if that differs.
  example: http://rook-ceph-rgw-objects.rook-ceph.svc

resources:
  description: OpenStack resources that the stack manages, by kind and name.
resources.flavors.NAME.vcpus:
  description: Virtual CPUs.
  example: 2
resources.flavors.NAME.ram:
  description: Memory in MiB.
  example: 4096
resources.flavors.NAME.disk:
  description: Root disk in GiB. With 0, instances boot from a volume.
  example: 20
resources.flavors.NAME.ephemeral:
  description: Ephemeral disk in GiB.
  example: 100
resources.flavors.NAME.swap:
  description: Swap disk in MiB.
  example: 1024
resources.flavors.NAME.extraSpecs:
  description: Extra specs.
  example: { "hw:cpu_policy": dedicated }
resources.images.NAME.url:
  description: URL of an uncompressed qcow2, raw or ISO file.
  example: https://images.example.org/debian-13.qcow2
resources.images.NAME.checksum:
  description: SHA-256 or SHA-512 digest of that file.
  example: "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
resources.images.NAME.visibility:
  description: Who can use the image.
  example: community
resources.images.NAME.minDisk:
  description: Minimum root disk in GiB.
  example: 8
resources.images.NAME.minRam:
  description: Minimum memory in MiB.
  example: 512
resources.images.NAME.properties:
  description: Image properties. Quote versions and dates.
  example: { os_distro: debian, os_version: "13" }
resources.networks.NAME.physicalNetwork:
  description: A name in neutron.providerNetworks.
  example: physnet1
resources.networks.NAME.vlan:
  description: VLAN ID. Without one, the network is flat.
  example: 100
resources.networks.NAME.external:
  description: Whether routers and floating IPs can use the network.
  example: true
resources.networks.NAME.shared:
  description: Whether all projects can attach instances to it.
  example: true
resources.networks.NAME.subnets.NAME.cidr:
  description: IPv4 or IPv6 network.
  example: 203.0.113.0/24
resources.networks.NAME.subnets.NAME.gateway:
  description: Gateway address, or none. If unset, the first host address.
  example: 203.0.113.254
resources.networks.NAME.subnets.NAME.allocationPools:
  description: Addresses that Neutron assigns. If unset, all but the gateway.
  example: [{ start: 203.0.113.10, end: 203.0.113.200 }]
resources.networks.NAME.subnets.NAME.dhcp:
  description: Whether the subnet has DHCP.
  example: false
resources.networks.NAME.subnets.NAME.dnsServers:
  description: DNS servers for instances.
  example: [203.0.113.2]
resources.volumeTypes.NAME.backend:
  description: A name in cinder.backends, or ceph.
  example: ceph
resources.volumeTypes.NAME.description:
  description: Description that users see.
  example: Encrypted, three replicas
resources.volumeTypes.NAME.encrypted:
  description: Whether volumes are encrypted with LUKS. Needs Barbican.
  example: true
resources.volumeTypes.NAME.extraSpecs:
  description: Extra specs.
  example: { multiattach: "<is> True" }
resources.aggregates.NAME.availabilityZone:
  description: Availability zone of the aggregate's hosts.
  example: az1
resources.aggregates.NAME.hosts:
  description: Names of compute nodes. If unset, you add and remove hosts by hand.
  example: [compute-1, compute-2]
resources.aggregates.NAME.metadata:
  description: Aggregate metadata.
  example: { ssd: true }
resources.projects.NAME.description:
  description: Description of the project, which is in the default domain.
  example: Research department
resources.projects.NAME.quotas.compute:
  description: Limits on instances, cores, ram (MiB), key_pairs, server_groups and server_group_members. -1 is unlimited.
  whole: true
  example: { instances: 50, cores: 200 }
resources.projects.NAME.quotas.volume:
  description: Limits on volumes, gigabytes, snapshots, backups, backup_gigabytes and per_volume_gigabytes.
  whole: true
  example: { gigabytes: 5000 }
resources.projects.NAME.quotas.network:
  description: Limits on network, subnet, port, router, floatingip, security_group and security_group_rule.
  whole: true
  example: { floatingip: 10 }

backup:
  description: Target, schedule and retention of the database backups.
backup.target:
  description: Where backups are stored. With s3, the binary log is stored too, for point-in-time restores.
  default: A volume; a new base must set it
backup.target.type:
  description: A volume in the cluster, or an S3 bucket.
  example: s3
backup.target.size:
  description: Size of the volume.
  default: "`50Gi` in base, `5Gi` in aio"
  example: 100Gi
backup.target.secret:
  description: Secret with accessKey, secretKey, encryptionKey and, for a private CA, ca.crt.
  example: backups
backup.target.region:
  description: Region that requests are signed for.
  default: "`us-east-1`"
  example: eu-central-1
backup.schedule:
  description: Cron schedule, in UTC.
  example: "15 */6 * * *"
backup.keep.points:
  description: Minimum number of backups to keep.
  example: 28
backup.keep.days:
  description: Minimum number of days to keep each backup.
  example: 30

restore:
  description: The restore that the next update performs, once. genestack restore writes this setting.
restore.point:
  description: A backup's name, a point in time in the same format, or latest.
  example: 20261222T011500Z
restore.at:
  description: Time of the request. A new value repeats the restore.
  example: 20261222T093000Z
restore.services:
  description: Services whose databases are restored.
  default: All
  example: [glance]
restore.asIs:
  description: Takes the backup as it is. Current passwords, owners and attachments are not kept.
  default: "`false`"
  example: true
restore.rerunJobs:
  description: For each service, the last restore after which its Jobs must run again.
  default: All Jobs run again
  example: { nova: 20261222T011500Z at 20261222T093000Z }

containers:
  description: Default resource requests and autoscaling target of the services.
containers.requests.cpu:
  description: CPU request of each container.
  footprint: requests.cpu
  default: "`200m`"
  example: 500m
containers.requests.memory:
  description: Memory request of each container. A default limit below it is raised.
  footprint: requests.memory
  default: "`256Mi`"
  example: 512Mi
containers.autoscaleAt:
  description: Target CPU utilization of the autoscalers, in percent of the request.
  footprint: autoscaleAt
  default: "`80`"
  example: 60

monitoring:
  description: Prometheus, Alertmanager, alerts and dashboards.
monitoring.enabled:
  description: Whether to deploy them.
  default: "`false`; a new base must set it"
  example: true
monitoring.retention:
  description: How long metrics are kept, as far as they fit into 80% of the volume.
  example: 8w
monitoring.storage.size:
  description: Volume size of each Prometheus.
  example: 50Gi
monitoring.runbookUrl:
  description: Where your copy of docs/recover/troubleshooting.md is published. Alerts link to its sections.
  default: "`docs/recover/troubleshooting.md`"
  example: https://git.example.org/cloud/blob/main/docs/recover/troubleshooting.md
monitoring.grafanaNamespace:
  description: Namespace of your Grafana, whose pods may then connect to Prometheus.
  example: monitoring
monitoring.operator.install:
  description: Whether to install the Prometheus operator. An existing one must watch the namespace openstack-monitoring.
  example: false

mariadbOperator:
  description: The MariaDB operator.
mariadbOperator.replicas: &operatorReplicas
  description: Replicas of each operator Deployment.
  footprint: operators
  example: 3
mariadbOperator.extraNamespaces: &operatorNamespaces
  description: Existing namespaces that the operator manages besides openstack. It can read their Secrets.
  example: [billing]
rabbitmqOperators:
  description: RabbitMQ's cluster operator and messaging topology operator.
rabbitmqOperators.replicas: *operatorReplicas
rabbitmqOperators.extraNamespaces: *operatorNamespaces

database:
  description: MariaDB.
database.replicas:
  description: Number of nodes, which must be odd. More than one form a Galera cluster. An update cannot switch between one and several.
  footprint: database.replicas
  example: 5
database.maxConnections:
  description: max_connections of each node.
  footprint: database.maxConnections
  example: 4000
database.memory:
  description: Memory of each node.
  footprint: database.memory
  example: 8Gi
database.storage.size:
  description: Volume size of each node. It can only grow.
  footprint: database.storage
  example: 100Gi
database.proxy.checkSeconds:
  description: Interval of the proxy's health checks of the Galera nodes.
  default: "`1`"
  example: 2

queue:
  description: RabbitMQ.
queue.replicas:
  description: Number of nodes, which must be odd. It cannot be lowered.
  footprint: queue.replicas
  example: 5
queue.memory:
  description: Memory of each node.
  footprint: queue.memory
  example: 4Gi
queue.storage.size:
  description: Volume size of each node. It can only grow.
  footprint: queue.storage
  example: 40Gi

cache:
  description: memcached. The token cache of Keystone and Horizon has as many pods, and a quarter of the memory.
cache.replicas:
  description: Number of pods.
  footprint: cache.replicas
  example: 5
cache.memory:
  description: Cache size of each pod, in MiB or as a size such as 2Gi.
  type: integer or string
  alsoAccepts: { type: string }
  footprint: cache.memory
  example: 2048

SERVICE.release:
  description: OpenStack release. Overrides genestack:release.
  default: See each service
  example: "2025.1"
SERVICE.image:
  description: Container image.
  default: The release's image
  example: registry.example.org/cloud/openstack:2025.1
SERVICE.replicas.min:
  description: Minimum replicas of each workload that scales.
  footprint: service.min
  example: 3
SERVICE.replicas.max:
  description: Maximum replicas of each autoscaler.
  footprint: service.max
  example: 12
SERVICE.autoscaleAt:
  description: Target CPU utilization of each autoscaler, in percent of the request.
  default: "`containers.autoscaleAt`"
  example: 60
SERVICE.config:
  description: OpenStack options by file and group, over this project's defaults. They are checked against the release.
  example: { nova.conf: { DEFAULT: { debug: true } } }
SERVICE.unchecked:
  description: Options that this project does not know, such as a plugin's, in the shape of config and merged over it.
  example: { nova.conf: { my_plugin: { enabled: true } } }
SERVICE.policies:
  description: oslo.policy rules by name.
  example: { "os_compute_api:os-flavor-manage:create": "role:flavor_admin" }
SERVICE.resources.requests.cpu:
  description: CPU request of the workloads' containers.
  default: "`containers.requests.cpu`"
  example: 500m
SERVICE.resources.requests.memory:
  description: Their memory request.
  default: "`containers.requests.memory`"
  example: 512Mi
SERVICE.resources.limits.cpu:
  description: Their CPU limit. A default request above it is lowered.
  example: "2"
SERVICE.resources.limits.memory:
  description: Their memory limit.
  default: "`1Gi`"
  example: 2Gi

"*.endpoint":
  description: URL of the S3 service.
  example: https://s3.example.org
"*.bucket":
  description: Name of the S3 bucket.
  example: cloud
"*.pool":
  description: Ceph pool.
  example: cloud
"*.user":
  description: Ceph user, without the prefix client.
  example: openstack
"*.monitors":
  description: Addresses of the Ceph monitors.
  example: [10.0.0.1, "v2:10.0.0.2:3300"]
"*.webServers":
  description: Private CIDRs from which users may have the service download by URL.
  example: [10.1.2.3/32]
"*.storageClass":
  description: StorageClass of that volume. With several nodes it must support ReadWriteMany.
  default: "`storageClass`"
  example: cephfs
