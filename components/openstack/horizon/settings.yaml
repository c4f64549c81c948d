horizon:
  description: Horizon, the dashboard.
