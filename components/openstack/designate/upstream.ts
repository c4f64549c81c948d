import { text, texts, whole } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    designate: {
      "2024.1": "18.1.0",
      "2024.2": "19.1.0",
      "2025.1": "20.0.2",
      "2025.2": "21.0.1",
      "2026.1": "22.0.1",
      "2026.2": "23.0.0",
    },
    "designate-dashboard": { "2024.1": "18.0.0", "2025.1": "20.0.1", "2026.1": "22.0.0" },
  },
  images: {
    designate: [airship(tableReleases)],
  },
  forks: {
    "designate-central": [["service:central", "workers"]],
    "designate-producer": [["service:producer", "workers"]],
    "designate-worker": [["service:worker", "workers"]],
    "designate-mdns": [["service:mdns", "workers"]],
  },
  plugins: {
    "DEFAULT.quota_driver": "designate.quota",
    "service:central.scheduler_filters": "designate.scheduler.filters",
    "service:sink.enabled_notification_handlers": "designate.notification.handler",
  },
  files: {
    "designate.conf": {
      namespaces: ["designate.conf"],
      unlisted: {
        // designate/conf/producer.py
        "producer_task:increment_serial": {
          interval: whole(5),
          per_page: whole(100),
          batch_size: whole(100),
        },
        // designate/conf/sink.py
        "handler:fake": {
          notification_topics: texts(["notifications"]),
          control_exchange: text("fake"),
          allowed_event_types: texts([]),
        },
      },
    },
  },
  heatResources: true,
  skylinePages: true,
  horizonPlugin: "designatedashboard",
  tempest: {
    plugin: "designate-tempest-plugin==0.24.0",
    available: "designate",
    tests: /^designate_tempest_plugin\.tests\.api\./,
  },
  workarounds: [
    {
      script: "designate_api.py",
      upstream: "No policy applies to the PTR records of floating IPs",
      seenIn: "2026.1",
    },
    {
      script: "designate_database.py",
      upstream: "Updating a pool needs designate-central, and overwrites secondary zones' masters",
    },
    { script: "designate_producer.py", upstream: "The first error ends a periodic task", fixedIn: "2025.1" },
  ],
};
