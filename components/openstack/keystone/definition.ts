import { images } from "../../../releases/images";
import type { ServiceDefinition } from "../../service/definition";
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
  backup: { keys: ["keystone-fernet-keys", "keystone-credential-keys"], restorableAlone: true },
  wrongSettings: wrongProviders,
  wrongOptions: wrongDomainOptions,
  images: ({ settings: { keystone, imageRegistry } }) =>
    Object.keys(keystone.identityProviders ?? {}).length > 0 ? [images(imageRegistry).apache] : [],
  secretNeeds,
} as const satisfies ServiceDefinition<KeystoneSpec>;
