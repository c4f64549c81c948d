# The text of docs/reference/settings.md, settings/stack.schema.json and Pulumi.yaml. Run `make reference` after a change.
#
# A key is a setting's path. NAME stands for a name that the user chooses, SERVICE for any service, and * for any parent.
# local/reference/settings.ts describes the fields.

footprint:
  description: "Default sizes and replica counts: base for highly available production, aio for one small machine."
  example: base
domain:
  description: DNS domain of the public endpoints, or a node's IPv4 address to use NodePorts instead.
  example: cloud.example.org
region:
  description: Name of the OpenStack region.
  example: dfw
clusterDomain:
  description: DNS domain of the Kubernetes cluster (the kubelet's clusterDomain).
  example: k8s.example
moveToCluster:
  description: UID of the namespace kube-system in a cluster that the cloud may move to. Any other new cluster is refused.
  example: 0b9f3a52-6c1d-4e7a-9f10-2d8c5b7e4a11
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
  type: boolean or object
  alsoAccepts: { type: boolean }
  whole: true
  example: { issuer: corp }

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

backup:
  description: Target, schedule and retention of the database backups.
backup.target:
  description: Where backups are stored. With s3, the binary log is stored too, for point-in-time restores.
  default: "A volume: 50Gi in base, 5Gi in aio"
backup.target.type:
  description: A volume in the cluster, or an S3 bucket.
  example: s3
backup.target.size:
  description: Size of the volume.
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
  description: Memory request of each container.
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
  example: true
monitoring.retention:
  description: How long metrics are kept, as far as they fit into 80% of the volume.
  example: 8w
monitoring.storage.size:
  description: Volume size of each Prometheus.
  example: 50Gi
monitoring.operator.install:
  description: Whether to install the Prometheus operator. An existing one must watch the namespace openstack-monitoring.
  example: false

mariadbOperator:
  description: The MariaDB operator.
mariadbOperator.replicas: &operatorReplicas
  description: Replicas of each operator Deployment.
  footprint: operators
  example: 3
rabbitmqOperators:
  description: RabbitMQ's cluster operator and messaging topology operator.
rabbitmqOperators.replicas: *operatorReplicas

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
  description: memcached.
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
  description: OpenStack release.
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
SERVICE.config:
  description: OpenStack options by file and group, over this project's defaults. They are checked against the release.
  example: { nova.conf: { DEFAULT: { debug: true } } }
SERVICE.unchecked:
  description: Options that this project does not know, such as a plugin's, in the shape of config and merged over it.
  example: { nova.conf: { my_plugin: { enabled: true } } }
SERVICE.policies:
  description: oslo.policy rules by name. Not supported for Ceilometer, Freezer, Horizon, Ironic and Skyline.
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
  description: Their CPU limit.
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

keystone:
  description: Keystone, the identity service.
keystone.domains.NAME.ldap:
  description: Options of [ldap] for this domain. url is required.
  whole: true
  example: { url: "ldaps://ldap.example.org", user_tree_dn: "ou=people,dc=example,dc=org" }
keystone.domains.NAME.identity:
  description: Options of [identity] for this domain.
  example: { list_limit: 100 }
keystone.domains.NAME.secret:
  description: Secret with the bind user's password and, for a private CA, ca.crt.
  example: corp-ldap
keystone.identityProviders.NAME.issuer:
  description: Issuer URL of the OpenID Connect provider.
  example: https://login.example.org/realms/staff
keystone.identityProviders.NAME.clientId:
  description: Keystone's client ID at the provider.
  example: keystone
keystone.identityProviders.NAME.secret:
  description: Secret with clientSecret and, for a private CA, ca.crt.
  example: keystone-staff
keystone.identityProviders.NAME.domain:
  description: Keystone domain of its users.
  default: The provider's name
  example: employees
keystone.identityProviders.NAME.scopes:
  description: Scopes to request besides openid.
  default: "`[email, profile]`"
  example: [email, profile, groups]
keystone.identityProviders.NAME.mapping:
  description: Keystone's mapping rules.
  default: Users by the claim sub, groups by the claim groups
  whole: true
  example: [{ local: [{ user: { name: "{0}" } }], remote: [{ type: HTTP_OIDC_EMAIL }] }]

glance:
  description: Glance, the image service.
glance.storage.size:
  description: Volume size of the file store.
  footprint: image.storage
  example: 1Ti
glance.stores:
  description: Image stores by name. The first one is the default.
  default: One store of type file
glance.stores.NAME.type:
  description: Kind of store.
  example: rbd
glance.stores.NAME.secret:
  description: Secret with accessKey and secretKey (s3), keyring (rbd), or swift-store.conf with a section [default] (swift).
  example: ceph-glance
glance.stores.NAME.cidrs:
  description: Address ranges of the store, for the NetworkPolicy. Use an empty list if it is on the Internet.
  default: The IP address or Service in endpoint, otherwise any address
  example: [10.1.2.0/24]
glance.stores.NAME.container:
  description: Swift container.
  example: images

placement:
  description: Placement, the resource inventory.
barbican:
  description: Barbican, the key manager.

cinder:
  description: Cinder, the block storage service.
cinder.backends:
  description: Volume backends by name. The first one is the default.
  footprint: volumes
cinder.backends.NAME.type:
  description: Kind of backend. driver is any other Cinder driver; files is for trials on one node.
  example: rbd
cinder.backends.NAME.secret:
  description: Secret with keyring (rbd), or with the keys in secretOptions (driver).
  example: ceph-cinder
cinder.backends.NAME.secretUuid:
  description: UUID of the libvirt secret for the Ceph user's key. Generate one with uuidgen.
  example: 457eb676-33da-42ec-9a8c-9293d545c337
cinder.backends.NAME.volumeGroup:
  description: LVM volume group.
  example: cinder-volumes
cinder.backends.NAME.nodes:
  description: Labels of the one node with the volume group (lvm, required), or of the nodes that reach the storage (driver).
  example: { kubernetes.io/hostname: storage-1 }
cinder.backends.NAME.shares:
  description: NFS exports.
  example: ["nfs.example.org:/volumes"]
cinder.backends.NAME.mountOptions:
  description: NFS mount options.
  example: vers=4.1
cinder.backends.NAME.options:
  description: The driver's options. volume_driver is required.
  whole: true
  example: { volume_driver: cinder.volume.drivers.netapp.common.NetAppDriver }
cinder.backends.NAME.secretOptions:
  description: Options whose values are keys of the Secret.
  example: [netapp_password]
cinder.backends.NAME.size:
  description: Size of the PersistentVolume that holds the files.
  example: 50Gi
cinder.backup:
  description: Where volume backups are stored.
  footprint: backup
cinder.backup.type:
  description: Backup driver. posix uses a PersistentVolume; swift uses the object store in the service catalog.
  example: s3
cinder.backup.size:
  description: Size of the PersistentVolume.
  example: 100Gi
cinder.backup.secret:
  description: Secret with accessKey and secretKey (s3), or keyring (rbd).
  example: volume-backups

neutron:
  description: Neutron, the networking service, with OVN.
neutron.datapath:
  description: Open vSwitch datapath. userspace needs no kernel module, but is slow and for one node.
  footprint: network.datapath
  example: system
neutron.tunnel:
  description: Encapsulation of tenant networks. vxlan allows at most 4096 networks.
  footprint: network.tunnel
  example: vxlan
neutron.tunnelNetwork:
  description: CIDR in which each node has its tunnel endpoint.
  default: The nodes' Kubernetes addresses
  example: 10.1.0.0/24
neutron.mtu:
  description: MTU of the network between the nodes.
  default: "`1500`"
  example: 9000
neutron.providerNetworks:
  description: Physical networks by name.
  footprint: network.providerNetworks
neutron.providerNetworks.NAME.bridge:
  description: Open vSwitch bridge to create.
  example: br-ex
neutron.providerNetworks.NAME.interface:
  description: Interface to add to the bridge on every node. It must not carry the node's own IP address.
  example: bond1
neutron.providerNetworks.NAME.vlans:
  description: Range of VLAN IDs.
  example: "100:200"
neutron.providerNetworks.NAME.flat:
  description: Whether an untagged network is allowed.
  default: "`true`"
  example: false
neutron.providerNetworks.NAME.mtu:
  description: MTU of the physical network.
  default: "`neutron.mtu`"
  example: 1500
neutron.providerNetworks.NAME.address:
  description: IP address of the node on the bridge, so that a single node can reach its instances.
  example: 172.24.4.1/24
neutron.nodes:
  description: Labels of the nodes that run the OVN agents.
  footprint: network.nodes
  default: All nodes
  example: { openstack-network-node: enabled }
neutron.gateways:
  description: One label of those among them that route to provider networks.
  default: All of them, with distributed floating IPs
  example: { openstack-gateway-node: enabled }
neutron.ovn.servers:
  description: Replicas of each OVN database, an odd number.
  footprint: ovn.servers
  example: 5
neutron.ovn.storage.size:
  description: Volume size of each replica.
  footprint: ovn.storage
  example: 20Gi

nova:
  description: Nova, the compute service.
nova.compute:
  description: The hypervisor. Setting it replaces the whole default.
  footprint: compute
nova.compute.driver:
  description: libvirt runs instances. fake only records them in the database, for trials.
  example: libvirt
nova.compute.nodes:
  description: Labels of the compute nodes.
  default: "libvirt: `{ openstack-compute-node: enabled }`; fake: all nodes"
  example: { role: hypervisor }
nova.compute.virtType:
  description: kvm needs hardware virtualization, qemu emulates, and auto chooses on each node.
  default: "`kvm`"
  example: auto
nova.compute.image:
  description: Container image with libvirt and QEMU.
  default: This project's libvirt image
  example: registry.example.org/cloud/libvirt:11.3
nova.computeGroups.NAME.label:
  description: The one additional label of this group's compute nodes.
  example: { cpus: pinned }
nova.computeGroups.NAME.config:
  description: Options for these nodes, over Nova's config.
  example: { nova.conf: { compute: { cpu_dedicated_set: 4-31 } } }
nova.console:
  description: Console proxy for instances.
  default: "`novnc`"
  example: none
nova.migrationNetwork:
  description: CIDR in which each compute node has its address for live migration.
  default: The nodes' Kubernetes addresses
  example: 10.2.0.0/24

heat:
  description: Heat, the orchestration service.

designate:
  description: Designate, the DNS service.
designate.nameServers:
  description: Hostnames in the zones' NS records.
  type: list of strings
  default: "`ns.DOMAIN`"
  example: [ns1.example.org, ns2.example.org]
designate.pools.NAME.nameServers:
  description: The same for an additional pool of DNS servers.
  type: list of strings
  example: [ns.corp.example]

octavia:
  description: Octavia, the load balancing service.
octavia.amphora:
  description: Enables amphora load balancers, which support HTTP and TLS, besides OVN's.
octavia.amphora.image:
  description: Container image with the amphora disk at /disk.qcow2, and cp.
  default: The one in `imageRegistry`
  example: registry.example.org/cloud/amphora:1
octavia.amphora.subnet:
  description: Subnet of the management network. It must not overlap the cluster's pods, Services or nodes.
  example: 172.28.0.0/20
octavia.amphora.flavor.vcpus:
  description: vCPUs of each amphora.
  example: 2
octavia.amphora.flavor.ram:
  description: Its RAM, in MiB.
  example: 2048
octavia.amphora.flavor.disk:
  description: Its disk, in GiB.
  example: 5

masakari:
  description: Masakari, the instance high availability service.
masakari.monitorsImage:
  description: Container image with masakari-monitors.
  default: The release's image
  example: registry.example.org/cloud/masakari-monitors:2024.1

magnum:
  description: Magnum, the container infrastructure service.
magnum.managementCluster:
  description: Secret with the kubeconfig of a Cluster API management cluster.
  example: cluster-api

ironic:
  description: Ironic, the bare metal service.
ironic.agent.kernel:
  description: URL or Glance image ID of ironic-python-agent's kernel.
  example: https://files.example.org/agent.kernel
ironic.agent.ramdisk:
  description: The same for its ramdisk.
  example: https://files.example.org/agent.initramfs
ironic.agent.bootloader:
  description: The same for an EFI system partition, for virtual media with UEFI.
  example: https://files.example.org/esp.img
ironic.network.physicalNetwork:
  description: The provider network that the bare metal nodes are connected to.
  example: racks
ironic.network.vlan:
  description: Its VLAN ID.
  default: A flat network
  example: 100
ironic.network.subnet:
  description: Its subnet.
  example: 10.20.0.0/24
ironic.network.gateway:
  description: Its router, which must reach the Kubernetes nodes and the cloud's APIs.
  example: 10.20.0.1
ironic.network.pool.start:
  description: First IP address for bare metal nodes.
  example: 10.20.0.10
ironic.network.pool.end:
  description: The last one.
  example: 10.20.0.250
ironic.network.nameServers:
  description: DNS servers. If empty, Neutron's defaults apply.
  example: [10.0.0.53]

gnocchi:
  description: Gnocchi, the metric store.
gnocchi.storage.size:
  description: Volume size of the file store.
  footprint: image.storage
  example: 50Gi
gnocchi.store:
  description: Where measures are stored.
  default: "`{ type: file }`"
gnocchi.store.type:
  description: Kind of store.
  example: s3
gnocchi.store.bucket:
  description: Prefix of the buckets that Gnocchi creates.
  example: measures
gnocchi.store.secret:
  description: Secret with accessKey and secretKey (s3), or keyring (ceph).
  example: measures

ceilometer:
  description: Ceilometer, the telemetry collector.
ceilometer.definitions:
  description: Replacements for polling.yaml, pipeline.yaml, event_pipeline.yaml, event_definitions.yaml and gnocchi_resources.yaml.
  default: Polls instances, images, volumes and floating IPs every 300 s
  whole: true
  example: { polling.yaml: { sources: [{ name: cpu, interval: 60, meters: [cpu] }] } }

cloudkitty:
  description: CloudKitty, the rating service.
cloudkitty.prices:
  description: Price per period by metric, either flat or by the value of an attribute.
  example: { volume.size: 0.0001, instance: { flavor_name: { m1.small: 0.02 } } }

zaqar:
  description: Zaqar, the messaging service.
blazar:
  description: Blazar, the reservation service.
freezer:
  description: Freezer, the backup service.
horizon:
  description: Horizon, the dashboard.
skyline:
  description: Skyline, the alternative dashboard.
