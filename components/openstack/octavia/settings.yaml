octavia:
  description: Octavia, the load balancing service.
octavia.amphora:
  description: Enables amphora load balancers, which support HTTP and TLS, besides OVN's.
octavia.amphora.image:
  description: Container image with the amphora disk at /disk.qcow2, and cp. Prometheus listeners need Octavia's own disk image.
  default: The one in `imageRegistry`
  example: registry.example.org/cloud/amphora:1
octavia.amphora.subnet:
  description: Subnet of the management network. It must not overlap the cluster's pods, Services or nodes. It cannot change later.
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
octavia.purgeAfterDays:
  description: Age in days at which deleted load balancers and amphorae are purged.
  default: "`7`"
  example: 180
