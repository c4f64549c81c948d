freezer:
  description: Freezer, the backup service.
freezer.purgeAfterDays:
  description: Age in days at which records of deleted jobs, clients and backups are purged.
  default: "`30`"
  example: 180
