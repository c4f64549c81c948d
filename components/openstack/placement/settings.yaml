placement:
  description: Placement, the resource inventory.
