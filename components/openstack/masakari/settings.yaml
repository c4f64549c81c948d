masakari:
  description: Masakari, the instance high availability service.
masakari.monitorsImage:
  description: Container image with masakari-monitors.
  default: The release's image
  example: registry.example.org/cloud/masakari-monitors:2024.1
