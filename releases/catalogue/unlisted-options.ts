import { adapterOptions, pluginOptions, sessionOptions } from "./keystoneauth";
import type { Groups } from "./model";
import { during, flag, text, texts, whole } from "./option-types";

/*
 * What libraries register and read, but do not list for oslo.config's generator, from which data/ comes.
 * Each part names the file of the package that registers it.
 */

/** Library, by its namespace -> options that each service that uses it reads as well. */
export const optionsOfLibraries: Record<string, Groups> = {
  "castellan.config": {
    // castellan/key_manager/barbican_key_manager.py
    barbican: sessionOptions,
    // castellan/key_manager/vault_key_manager.py
    vault: during("2024.1", sessionOptions),
  },
  "keystonemiddleware.auth_token": {
    // keystonemiddleware/external_oauth2_token.py
    ext_oauth2_auth: {
      certfile: text(),
      keyfile: text(),
      cafile: text(),
      insecure: flag(false),
      http_connect_timeout: whole(),
      introspect_endpoint: text(),
      audience: text(),
      auth_method: {
        type: "string",
        choices: [
          "client_secret_basic",
          "client_secret_jwt",
          "client_secret_post",
          "private_key_jwt",
          "tls_client_auth",
        ],
        default: "client_secret_basic",
      },
      client_id: text(),
      client_secret: { type: "string", secret: true },
      thumbprint_verify: flag(false),
      jwt_key_file: text(),
      jwt_algorithm: text(),
      jwt_bearer_time_out: whole(3600),
      mapping_project_id: text(),
      mapping_project_name: text(),
      mapping_project_domain_id: text(),
      mapping_project_domain_name: text(),
      mapping_user_id: text("client_id"),
      mapping_user_name: text("username"),
      mapping_user_domain_id: text(),
      mapping_user_domain_name: text(),
      mapping_roles: text(),
      mapping_system_scope: text(),
      mapping_expires_at: text(),
      memcached_servers: { ...texts(), formerly: ["ext_oauth2_auth.memcache_servers"] },
      token_cache_time: whole(300),
      memcache_security_strategy: {
        type: "string",
        choices: ["ENCRYPT", "MAC", "None"],
        ignoreCase: true,
        default: "None",
      },
      memcache_secret_key: { type: "string", secret: true },
      memcache_pool_dead_retry: whole(300),
      memcache_pool_maxsize: whole(10),
      memcache_pool_socket_timeout: whole(3),
      memcache_pool_unused_timeout: whole(60),
      memcache_pool_conn_get_timeout: whole(10),
      memcache_use_advanced_pool: flag(true),
    },
    // keystonemiddleware/ec2_token.py
    keystone_ec2_token: during("2024.1-2025.2", {
      url: text("http://localhost:5000/v3/ec2tokens"),
      keyfile: text(),
      certfile: text(),
      cafile: text(),
      insecure: flag(false),
      timeout: whole(60),
    }),
    // keystonemiddleware/s3_token.py
    s3_token: during("2024.1-2025.2", { timeout: whole(60) }),
  },
  // oslo_limit/opts.py
  "oslo.limit": { oslo_limit: { ...pluginOptions, ...sessionOptions, ...adapterOptions } },
  "oslo.messaging": {
    // oslo_messaging/_metrics/client.py
    oslo_messaging_metrics: {
      metrics_enabled: flag(false),
      metrics_buffer_size: whole(1000),
      metrics_socket_file: text("/var/tmp/metrics_collector.sock"),
      metrics_process_name: text(""),
      metrics_thread_stop_timeout: whole(10),
    },
    // oslo_messaging/notify/_impl_routing.py
    oslo_messaging_notifications: { routing_config: text("") },
    // oslo_messaging/_drivers/impl_rabbit.py, which reads these here and not where they are listed
    oslo_messaging_rabbit: during("2024.1-2024.2", {
      rpc_conn_pool_size: { type: "integer", min: 1, default: 30 },
      conn_pool_min_size: whole(2),
      conn_pool_ttl: whole(1200),
    }),
  },
};
