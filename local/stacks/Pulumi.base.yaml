# What `base` needs on the local cluster of three nodes, over Pulumi.base.yaml: its registry, its names, its object
# store, sizes that a third of a machine of 24 GiB holds, and what its kernel can do.
config:
  genestack:domain: genestack.test
  genestack:gateway: { certificate: { authority: {} } }
  genestack:imageRegistry: genestack.local
  # Small requests, so that nearly all pods fit on two nodes of two cores. Autoscaling starts at the same CPU use as in production.
  genestack:containers: { requests: { cpu: 16m, memory: 128Mi }, autoscaleAt: 1000 }
  # At the default interval, the proxies' health checks take a quarter of a slow core, in MariaDB, its agent and the API server.
  genestack:database: { memory: 1Gi, storage: { size: 5Gi }, proxy: { checkSeconds: 3 } }
  genestack:queue: { memory: 1Gi, storage: { size: 2Gi } }
  genestack:cache: { memory: 64 }
  genestack:backup:
    { target: { type: s3, endpoint: "http://172.30.0.1:9000", bucket: images, secret: object-store } }
  # The nodes share the machine's cores, so a request is only a weight. With the small one, the APIs that test/ha calls starve
  # while other pods start.
  genestack:keystone: { resources: { requests: { cpu: 160m, memory: 128Mi } }, autoscaleAt: 100 }
  genestack:placement: { resources: { requests: { cpu: 80m, memory: 128Mi } }, autoscaleAt: 200 }
  genestack:glance:
    # Uploads are CPU-heavy, and more pods would compete for the same cores.
    autoscaleAt: 300
    resources: { requests: { cpu: 160m, memory: 128Mi } }
    stores: { s3: { type: s3, endpoint: "http://172.30.0.1:9000", bucket: images, secret: object-store } }
  genestack:neutron: { datapath: userspace, nodes: {} }
  genestack:nova: { compute: { driver: fake } }
