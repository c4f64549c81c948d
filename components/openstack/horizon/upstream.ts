import { flag, text, whole } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

export const upstream: Upstream = {
  packages: {
    horizon: {
      "2024.1": "24.0.2",
      "2024.2": "25.1.2",
      "2025.1": "25.3.2",
      "2025.2": "25.5.2",
      "2026.1": "25.7.3",
      "2026.2": "27.0.0",
    },
  },
  images: {
    horizon: [airship(tableReleases)],
  },
  files: {
    "local_settings.py": {
      // openstack_auth/utils.py, django/http/response.py, django/middleware/security.py
      anyValue: [
        "SECURE_PROXY_ADDR_HEADER",
        "CSRF_COOKIE_SAMESITE",
        "SESSION_COOKIE_SAMESITE",
        "SECURE_REFERRER_POLICY",
      ],
      unlisted: {
        settings: {
          // compressor/conf.py
          COMPRESS_CACHE_BACKEND: text("default"),
          COMPRESS_OFFLINE: flag(false),
          COMPRESS_OFFLINE_TIMEOUT: whole(31536000),
          COMPRESS_OFFLINE_MANIFEST: text("manifest.json"),
          COMPRESS_REBUILD_TIMEOUT: whole(2592000),
          COMPRESS_ROOT: text(),
          COMPRESS_STORAGE: text("compressor.storage.CompressorFileStorage"),
          COMPRESS_URL: text(),
          COMPRESS_VERBOSE: flag(false),
          // heat_dashboard/content: stacks/forms.py, template_generator/api.py
          OPENSTACK_HEAT_STACK: { type: "dict", values: { type: "other" } },
          HEAT_TEMPLATE_GENERATOR_API_PARALLEL: whole(),
          HEAT_TEMPLATE_GENERATOR_API_TIMEOUT: whole(),
        },
      },
    },
  },
  workarounds: [
    {
      script: "horizon_actions.py",
      upstream:
        "Horizon reports an upload as a success before Glance has it, and offers actions that must fail",
      seenIn: "2026.1",
    },
    {
      script: "horizon_compress.py",
      upstream: "django-compressor calls pyScss, which is not thread-safe, from four threads",
      fixedIn: "2025.1",
    },
    { script: "horizon_login.py", upstream: "The login form has no default domain" },
    { script: "horizon_wsgi.py", upstream: "Django reads a whole upload before it checks the session" },
    { script: "local.py", upstream: "magnum-ui ignores `OPENSTACK_SSL_CACERT`", seenIn: "2026.1" },
  ],
};
