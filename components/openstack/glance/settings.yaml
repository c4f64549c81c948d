glance:
  description: Glance, the image service.
glance.storage.size:
  description: Volume size of the file store.
  footprint: image.storage
  example: 1Ti
glance.stores:
  description: Image stores by name. The alphabetically first is the default, unless genestack:ceph adds its own.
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
glance.webServers:
  description: Enables the import method web-download, from the Internet and from these private CIDRs. The list may be empty.
  default: web-download is disabled
  example: [10.1.2.3/32]
glance.purgeAfterDays:
  description: Age in days at which the properties, tags and locations of deleted images are purged.
  default: "`30`"
  example: 180
