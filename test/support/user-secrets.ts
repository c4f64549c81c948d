import type { SettingsInput } from "../../settings/schema";

const s3 = (secret: string) =>
  ({ type: "s3", endpoint: "https://s3.example.org", bucket: "cloud", secret }) as const;
const pool = (secret: string) => ({ pool: "cloud", user: "cloud", monitors: ["10.0.0.1"], secret });

/** Every service setting that names a Secret of the user's. The names start with `site-`. */
export const userSecrets = {
  keystone: {
    domains: { corp: { ldap: { url: "ldap://ldap.example.org" }, secret: "site-ldap" } },
    identityProviders: {
      staff: { issuer: "https://login.example.org", clientId: "cloud", secret: "site-oidc" },
    },
  },
  glance: {
    stores: {
      file: { type: "file" },
      s3: s3("site-images"),
      rbd: { type: "rbd", ...pool("site-glance") },
      swift: { type: "swift", container: "images", secret: "site-swift" },
    },
  },
  cinder: {
    backends: {
      rbd: { type: "rbd", ...pool("site-cinder"), secretUuid: "457eb676-33da-42ec-9a8c-9293d545c337" },
      san: {
        type: "driver",
        options: { volume_driver: "cinder.volume.drivers.netapp.common.NetAppDriver" },
        secret: "site-san",
        secretOptions: ["netapp_password"],
      },
    },
    backup: s3("site-backups"),
  },
  gnocchi: { store: { type: "ceph", ...pool("site-gnocchi") } },
  magnum: { managementCluster: "site-cluster" },
} satisfies Partial<SettingsInput>;
