masakari:
  description: Masakari, the instance high availability service.
masakari.fencing:
  description: How a lost node is known to be powered off before its instances are evacuated. With taint, it has the taint node.kubernetes.io/out-of-service. With external, you guarantee that it is off a minute after its loss.
  default: "`taint`"
  example: external
masakari.monitorsImage:
  description: Container image with masakari-monitors.
  default: The release's image
  example: registry.example.org/cloud/masakari-monitors:2024.1
masakari.purgeAfterDays:
  description: Age in days at which finished notifications, and deleted segments and hosts are purged.
  default: "`30`"
  example: 180
