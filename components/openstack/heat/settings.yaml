heat:
  description: Heat, the orchestration service.
heat.purgeAfterDays:
  description: Age in days at which deleted stacks are purged.
  default: "`30`"
  example: 180
