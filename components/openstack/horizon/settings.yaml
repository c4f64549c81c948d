horizon:
  description: Horizon, the dashboard.
horizon.maxUploadSize:
  description: Largest image or object that a browser may upload. Each pod may use four times as much of its node's disk.
  default: "`16Gi`"
  example: 4Gi
