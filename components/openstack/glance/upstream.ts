import type { Option } from "../../../releases/catalogue/model";
import {
  bracketed,
  quotedText,
  text,
  textOptions,
  texts,
  whole,
} from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

const portNumber: Option = { type: "integer", min: 1, max: 65535 };
const copiedProperties = bracketed(quotedText, ["hw_", "trait:", "os_distro", "os_secure_boot", "os_type"]);

export const upstream: Upstream = {
  packages: {
    glance: {
      "2024.1": "28.2.0",
      "2024.2": "29.2.1",
      "2025.1": "30.2.0",
      "2025.2": "31.1.0",
      "2026.1": "32.0.0",
      "2026.2": "33.0.0",
    },
  },
  images: {
    glance: [airship(tableReleases, { has: ["Ceph client"], lacks: ["boto3"] })],
  },
  forks: { "glance-api": [["DEFAULT", "workers"]] },
  plugins: {
    "image_import_opts.image_import_plugins": "glance.image_import.plugins",
  },
  files: {
    "glance-api.conf": {
      namespaces: ["glance.api", "glance.store", "glance.multi_store"],
      unlisted: {
        // glance/db/sqlalchemy/metadata.py
        DEFAULT: { metadata_source_path: text("/etc/glance/metadefs/") },
        // glance/common/trust_auth.py
        keystone_authtoken: { timeout: whole() },
        // glance/async_/flows/api_image_import.py
        image_import_opts: { image_import_plugins: bracketed(quotedText, []) },
        glance_download_properties: { extra_properties: copiedProperties },
        // Samples of the file call that group so, which nothing reads.
        glance_download_opts: { extra_properties: { ...copiedProperties, deprecated: true } },
        // glance/async_/flows/_internal_plugins/__init__.py
        import_filtering_opts: {
          allowed_schemes: bracketed(quotedText, ["http", "https"]),
          disallowed_schemes: bracketed(quotedText, []),
          allowed_hosts: bracketed({ type: "host-address" }, []),
          disallowed_hosts: bracketed({ type: "host-address" }, []),
          allowed_ports: bracketed(portNumber, [80, 443]),
          disallowed_ports: bracketed(portNumber, []),
        },
        // glance/async_/flows/plugins: image_conversion.py, inject_image_metadata.py
        image_conversion: {
          output_format: { type: "string", choices: ["qcow2", "raw", "vmdk"], default: "raw" },
        },
        inject_metadata_properties: {
          ignore_user_roles: texts(["admin"]),
          inject: { type: "dict", values: { type: "string" }, default: {} },
        },
        // os_brick/opts.py: stores in Cinder use the library, which Glance does not require
        os_brick: {
          lock_path: text(),
          wait_mpath_device_attempts: { type: "integer", min: 1, default: 4 },
          wait_mpath_device_interval: { type: "integer", min: 1, default: 1 },
        },
      },
      namings: [
        // glance_store/multi_backend.py and driver.py; the reserved ones: glance/common/wsgi.py
        {
          family: "store",
          list: ["DEFAULT", "enabled_backends"],
          always: { os_glance_staging_store: "file", os_glance_tasks_store: "file" },
          options: { ...textOptions("store_description"), weight: { type: "integer" } },
        },
      ],
    },
    "glance-cache.conf": {
      namespaces: ["glance.cache"],
      // glance/cmd: cache_prefetcher.py, scrubber.py
      together: { "glance-api.conf": ["glance_store", "os_brick"] },
    },
    "glance-manage.conf": { namespaces: ["glance.manage"] },
    "glance-scrubber.conf": {
      namespaces: ["glance.scrubber"],
      together: { "glance-api.conf": ["glance_store", "os_brick"] },
    },
  },
  heatResources: true,
  skylinePages: true,
  workarounds: [
    {
      script: "glance_s3.py",
      upstream:
        "The S3 store holds a chunked upload in memory, ignores lost parts, and reuses no boto3 session",
      seenIn: "2026.2",
    },
  ],
};
