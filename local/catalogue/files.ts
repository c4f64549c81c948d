import { services } from "../../settings/services";

/**
 * Service -> configuration file -> namespaces of oslo.config (entry points of group oslo.config.opts) whose options the
 * file may hold, as the service's own configuration of oslo-config-generator lists them. Without those of libraries,
 * which follow from the packages that the service requires. Horizon and Skyline have settings of other kinds.
 */
export const files: Record<string, Record<string, string[]>> = {};
for (const { name, upstream } of [...services].sort((a, b) => (a.name < b.name ? -1 : 1)))
  for (const [file, { namespaces }] of Object.entries(upstream.files ?? {}))
    if (namespaces) (files[name] ??= {})[file] = namespaces;

/** Namespaces of libraries: a file may hold their options where the service requires the library's package. */
export const libraries = [
  "castellan.config",
  "cotyledon",
  "keystonemiddleware.audit",
  "keystonemiddleware.auth_token",
  "os_brick",
  "os_vif",
  "oslo.cache",
  "oslo.concurrency",
  "oslo.db",
  "oslo.db.concurrency",
  "oslo.limit",
  "oslo.log",
  "oslo.messaging",
  "oslo.middleware",
  "oslo.middleware.basic_auth",
  "oslo.middleware.cors",
  "oslo.middleware.healthcheck",
  "oslo.middleware.http_proxy_to_wsgi",
  "oslo.middleware.sizelimit",
  "oslo.policy",
  "oslo.privsep",
  "oslo.reports",
  "oslo.service.periodic_task",
  "oslo.service.service",
  "oslo.service.sslutils",
  "oslo.service.wsgi",
  "oslo.versionedobjects",
  "osprofiler",
];
