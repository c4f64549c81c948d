import { images } from "../../../releases/images";
import type { ServiceDefinition } from "../../service/definition";
import { partsByFile } from "../../service/lasting";
import {
  keystoneSettings,
  type KeystoneSpec,
  secretNeeds,
  wrongDomainOptions,
  wrongProviders,
} from "./settings";
import { upstream } from "./upstream";

export const endpoints = {
  api: { type: "identity", port: 5000, nodePort: 30500, host: "identity", probe: { path: "/auth/projects" } },
};

export const keystone = {
  name: "keystone",
  kind: "Keystone",
  byDefault: true,
  requires: [],
  endpoints,
  settings: keystoneSettings,
  upstream,
  lasting: [
    {
      options: { security_compliance: ["change_password_upon_first_use", "password_expires_days"] },
      stays: "passwords keep the expiry date that they got when they were set",
    },
    {
      options: { identity: ["password_hash_algorithm", "password_hash_rounds"] },
      stays: "passwords keep their hash until they are changed",
    },
    {
      options: { security_compliance: ["disable_user_account_days_inactive"] },
      stays: "users that Keystone has disabled may stay so until you enable them",
    },
    {
      setting: "keystone.domains",
      partsIn: partsByFile(/^keystone\.(.+)\.conf$/),
      stays:
        "a domain that is removed stays in Keystone with its projects and role assignments, but without its LDAP users",
    },
  ],
  backup: { keys: ["keystone-fernet-keys", "keystone-credential-keys"], restorableAlone: true },
  wrongSettings: wrongProviders,
  wrongOptions: wrongDomainOptions,
  images: ({ settings: { keystone, imageRegistry } }) =>
    Object.keys(keystone.identityProviders ?? {}).length > 0 ? [images(imageRegistry).apache] : [],
  secretNeeds,
} as const satisfies ServiceDefinition<KeystoneSpec>;
