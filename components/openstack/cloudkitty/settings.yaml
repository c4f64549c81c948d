cloudkitty:
  description: CloudKitty, the rating service.
cloudkitty.prices:
  description: Price per period by metric, either flat or by the value of an attribute.
  example: { volume.size: 0.0001, instance: { flavor_name: { m1.small: 0.02 } } }
cloudkitty.purgeAfterDays:
  description: Age in days at which rated usage records are purged.
  default: "`3660`"
  example: 730
