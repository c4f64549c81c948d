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
gnocchi.purgeAfterDays:
  description: Age in days at which ended resources and their measures are purged.
  default: "`400`"
  example: 730
