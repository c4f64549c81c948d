freezer:
  description: Freezer, the backup service.
