cinder:
  description: Cinder, the block storage service.
cinder.backends:
  description: Volume backends by name. The alphabetically first is the default, unless genestack:ceph adds its own.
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
cinder.purgeAfterDays:
  description: Age in days at which records of deleted volumes, snapshots and backups are purged.
  default: "`30`"
  example: 180
