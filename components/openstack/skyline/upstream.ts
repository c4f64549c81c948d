import { airship, rackspace } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    "skyline-apiserver": {
      "2024.2": "5.0.0",
      "2025.1": "6.0.1",
      "2025.2": "7.0.0",
      "2026.1": "8.0.0",
      "2026.2": "9.0.0",
    },
    // The wheel of 8.0.0 has a JavaScript bundle of 2022, which cannot log in.
    "skyline-console": { "2024.2": "5.0.1", "2025.1": "6.0.2", "2026.1": "7.0.1" },
  },
  // Its library versions conflict with those of the other services.
  ownLock: true,
  images: {
    // Rackspace's fork cannot be built with the constraints of 2026.1. airshipit's 2026.1 has the bundle of 2022, and its
    // 2025.2 has OSSA-2026-006, so neither is the fallback.
    skyline: [rackspace(["2024.2", "2025.1"], { fallbackFor: ["2026.1", "2026.2"] }), airship(["2025.2"])],
  },
  workarounds: [
    {
      script: "skyline.py",
      upstream: "Each process may open 100 database connections (15 since 2025.2), without TLS",
      seenIn: "2026.1",
    },
    {
      script: "skyline.py",
      upstream:
        "It passes Glance's endpoint to openstacksdk under an ignored name, so the public one is called",
      seenIn: "2026.1",
    },
  ],
};
