barbican:
  description: Barbican, the key manager.
barbican.purgeAfterDays:
  description: Age in days at which deleted and expired secrets are purged.
  default: "`30`"
  example: 180
