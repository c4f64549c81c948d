masakari:
  description: Masakari, the instance high availability service.
masakari.monitorsImage:
  description: Container image with masakari-monitors.
  default: The release's image
  example: registry.example.org/cloud/masakari-monitors:2024.1
masakari.purgeAfterDays:
  description: Age in days at which finished notifications, and deleted segments and hosts are purged.
  default: "`30`"
  example: 180
