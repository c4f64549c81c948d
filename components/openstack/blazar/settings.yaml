blazar:
  description: Blazar, the reservation service.
