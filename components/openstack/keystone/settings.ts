import type { z } from "zod";
import { checkConfiguration, errorsOf, findingText } from "../../../releases/catalogue/check";
import { releaseOf } from "../../../releases/selection";
import type { CloudSpec } from "../../service/cloud-spec";
import type { Draft } from "../../service/definition";
import type { SecretNeed } from "../../service/needs";
import { serviceSettings } from "../../service/settings";
import { clashes, identityProviders, lacksMethod } from "./identity-providers";
import { ldapDomains } from "./ldap-domains";

export const keystoneSettings = serviceSettings
  .extend({ domains: ldapDomains.optional(), identityProviders: identityProviders.optional() })
  .default({});

export type KeystoneSpec = CloudSpec<{ keystone: z.output<typeof keystoneSettings> }>;

/** Mistakes in the options of LDAP domains. */
export function wrongDomainOptions({ settings }: Draft<KeystoneSpec>): string[] {
  const release = releaseOf(settings, "keystone");
  const { config = {}, domains = {} } = settings.keystone ?? {};
  const inDatabase = config["keystone.conf"]?.identity?.domain_configurations_from_database === true;
  return Object.entries(domains).flatMap(([domain, { ldap, identity = {} }]) => {
    const key = `genestack:keystone.domains.${domain}`;
    if (inDatabase)
      return [
        `${key}: has no effect with keystone.conf [identity] domain_configurations_from_database; remove one of them`,
      ];
    if (ldap.password !== undefined)
      return [`${key}.ldap.password: is in plain text; store it in a Secret, and set secret to its name`];
    const findings = checkConfiguration({
      service: "keystone",
      release,
      config: { "keystone.conf": { ldap, identity } },
    });
    return errorsOf(findings).map((finding) => `${key}: ${findingText(finding)}`);
  });
}

/** Conflicts of identity providers with each other, and with other settings. */
export function wrongProviders({ settings: { keystone, services } }: Draft<KeystoneSpec>): string[] {
  const { identityProviders = {}, domains = {}, config } = keystone ?? {};
  if (Object.keys(identityProviders).length === 0) return [];
  const key = "genestack:keystone.identityProviders";
  return [
    ...clashes(identityProviders, Object.keys(domains)).map(([name, why]) => `${key}.${name}: ${why}`),
    ...(services && !services.includes("keystone")
      ? [`${key}: need keystone, which genestack:services does not list; add it or remove them`]
      : []),
    ...(lacksMethod(config)
      ? [`${key}: need the method openid, which keystone.conf [auth] methods lacks; add it there`]
      : []),
  ];
}

export function secretNeeds({ settings: { keystone } }: KeystoneSpec): SecretNeed[] {
  const { domains = {}, identityProviders = {} } = keystone;
  return [
    // Both the bind password and the CA are optional.
    ...Object.entries(domains).flatMap(([name, { secret }]) =>
      secret ? { setting: `keystone.domains.${name}`, secret, keys: [] } : [],
    ),
    ...Object.entries(identityProviders).map(([name, { secret }]) => ({
      setting: `keystone.identityProviders.${name}`,
      secret,
      keys: ["clientSecret"],
    })),
  ];
}
