cloudkitty:
  description: CloudKitty, the rating service.
cloudkitty.prices:
  description: Price per period by metric, either flat or by the value of an attribute.
  example: { volume.size: 0.0001, instance: { flavor_name: { m1.small: 0.02 } } }
