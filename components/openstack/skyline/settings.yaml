skyline:
  description: Skyline, the alternative dashboard.
