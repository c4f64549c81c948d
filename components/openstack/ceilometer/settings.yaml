ceilometer:
  description: Ceilometer, the telemetry collector.
ceilometer.definitions:
  description: Replacements for polling.yaml, pipeline.yaml, event_pipeline.yaml, event_definitions.yaml and gnocchi_resources.yaml.
  default: Polls instances, images, volumes and floating IPs every 300 s
  whole: true
  example: { polling.yaml: { sources: [{ name: cpu, interval: 60, meters: [cpu] }] } }
