import { z } from "zod";
import { UserError } from "../../../lib/error";
import { objectName } from "../../chart/name-settings";
import type { Configuration } from "../../service/configuration";
import type { ServiceDescription, Workload } from "../../service/description";
import { environment, noClients, PROGRAMS, pythonCommand } from "../../service/program";
import { administrator } from "../../service/registration";
import { apacheConfiguration, folders, proxyConfiguration } from "./apache";
import { domainName } from "./ldap-domains";

/*
 * People who log in at an OpenID provider. Apache sends them there, checks what they come back with, and tells Keystone who
 * they are: https://docs.openstack.org/keystone/latest/admin/federation/introduction.html
 */

const word = z.string().regex(/^[^\s"'\\$]+$/, 'a word without quotes, "$" and "\\"');

const mappedDomain = z.union([z.strictObject({ id: z.string() }), z.strictObject({ name: z.string() })]);

const conditions = ["any_one_of", "not_any_of", "whitelist", "blacklist"] as const;

/** As Keystone checks them: IDP_ATTRIBUTE_MAPPING_SCHEMA in keystone/federation/utils.py. */
const mappingRule = z.strictObject({
  /** What people are in Keystone. {0} is the first claim in `remote`, where any_one_of and not_any_of do not count. */
  local: z
    .array(
      z.strictObject({
        user: z
          .strictObject({
            id: z.string().optional(),
            name: z.string().optional(),
            email: z.string().optional(),
            domain: mappedDomain.optional(),
            type: z.enum(["ephemeral", "local"]).optional(),
          })
          .optional(),
        group: z
          .union([
            z.strictObject({ id: z.string() }),
            z.strictObject({ name: z.string(), domain: mappedDomain }),
          ])
          .optional(),
        groups: z.string().optional(),
        group_ids: z.string().optional(),
        domain: mappedDomain.optional(),
        projects: z
          .array(
            z.strictObject({ name: z.string(), roles: z.array(z.strictObject({ name: z.string() })).min(1) }),
          )
          .optional(),
      }),
    )
    .min(1),
  /** For whom the rule holds: who has all of these claims. */
  remote: z
    .array(
      z
        .strictObject({
          type: z
            .string()
            .regex(
              /^HTTP_OIDC_[A-Z0-9_]+$/,
              "a claim as Apache passes it, such as HTTP_OIDC_EMAIL for email",
            ),
          any_one_of: z.array(z.string()).optional(),
          not_any_of: z.array(z.string()).optional(),
          whitelist: z.array(z.string()).optional(),
          blacklist: z.array(z.string()).optional(),
          regex: z.boolean().optional(),
        })
        .refine((claim) => {
          const count = conditions.filter((condition) => claim[condition]).length;
          return count === 1 || (count === 0 && claim.regex === undefined);
        }, "a claim with at most one condition: any_one_of, not_any_of, whitelist or blacklist"),
    )
    .min(1),
});

const identityProvider = z.strictObject({
  /** As the provider itself writes it. */
  issuer: z
    .string()
    .regex(
      /^https:\/\/[a-z0-9.-]+(:[0-9]+)?(\/[\w.~%/-]*)?$/i,
      "an https URL such as https://login.example.org/realms/staff",
    ),
  clientId: word,
  /**
   * Secret with the client's secret under the key `clientSecret`, and under `ca.crt` the certificate of the authority that
   * vouches for the provider. The operator makes it in the namespace of the services.
   */
  secret: objectName,
  /** Where its people are in Keystone. Default: a domain named as the provider. */
  domain: domainName.optional(),
  /** What is asked for beside `openid`. Default: email and profile. */
  scopes: z.array(word).optional(),
  /** Who they are in Keystone. Default: see `usualMapping`. */
  mapping: z.array(mappingRule).min(1).optional(),
});

/** By their names in Keystone, which the log-in page of Horizon shows. */
export const identityProviders = z.record(
  z
    .string()
    .regex(
      /^(?!(credentials|default|service|heat)$)[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?$/,
      "up to 32 lowercase letters, digits and dashes, and not credentials, default, " +
        "service or heat, which are reserved",
    ),
  identityProvider,
);

export type IdentityProvider = z.output<typeof identityProvider>;
export type IdentityProviders = Record<string, IdentityProvider>;

const domainOf = (name: string, { domain = name }: IdentityProvider): string => domain;

/** What is wrong with providers among each other, and beside the domains of LDAP: name of a provider -> why. */
export function clashes(providers: IdentityProviders, ldapDomains: string[]): [name: string, why: string][] {
  // To MariaDB, Staff and staff are the same.
  const taken = new Map(ldapDomains.map((domain) => [domain.toLowerCase(), "LDAP"]));
  return Object.entries(providers).flatMap(([name, provider]): [string, string][] => {
    const domain = domainOf(name, provider);
    const other = taken.get(domain.toLowerCase());
    taken.set(domain.toLowerCase(), `the identity provider ${name}`);
    return other
      ? [[name, `its domain ${domain} is already used by ${other}; set domain to another one`]]
      : [];
  });
}

/**
 * People are told apart by the claim `sub`, which stays the same while names change hands. They are in those groups of their
 * domain that the claim `groups` names, as far as somebody has made them.
 */
const usualMapping = (domain: string): IdentityProvider["mapping"] => [
  // The first rule that holds decides on the user; Keystone logs that it ignores the other.
  ...["PREFERRED_USERNAME", "EMAIL"].map((claim) => ({
    local: [{ user: { id: "{0}", name: "{1}" } }],
    remote: [{ type: "HTTP_OIDC_SUB" }, { type: `HTTP_OIDC_${claim}` }],
  })),
  { local: [{ groups: "{0}", domain: { name: domain } }], remote: [{ type: "HTTP_OIDC_GROUPS" }] },
];

/** Method of [auth], and protocol of the providers. */
const protocol = "openid";

/** Whether a configuration leaves out the method that the log-in needs. */
export const lacksMethod = (config: Configuration = {}): boolean => {
  const methods = config["keystone.conf"]?.auth?.methods;
  return Array.isArray(methods) && !methods.includes(protocol);
};

/**
 * What proves that Apache speaks: a word that it adds to the claims, and that Keystone knows the provider by. Whoever reaches
 * Keystone past the proxy does not have it.
 */
const proof = { secret: "keystone-provider-proof", key: "password" };
/** Encrypts the cookies of log-ins: one that begins at a pod may end at another. */
const cookieKey = { secret: "keystone-provider-cookies", key: "password" };

const registration = "identity-providers.json";

/** Parts of Keystone's description. */
interface Parts extends Pick<ServiceDescription, "secrets" | "programs" | "afterwards" | "egress"> {
  sidecars?: Workload["sidecars"];
  /** Additional ones for [auth]. */
  methods?: string[];
  config?: {
    federation: { trusted_dashboard: string[]; sso_callback_template: string };
  };
}

export interface Federation {
  identityProviders: IdentityProviders;
  publicUrl: string;
  /** Of Keystone's API. */
  port: number;
  /** URLs of dashboards that people may log in from. */
  dashboards?: string[];
  proxyImage?: string;
  apacheImage?: string;
}

/** What Keystone consists of for the providers, beside all else. Without any it is the Job that disables former ones. */
export function federation(
  { identityProviders, publicUrl, port, dashboards = [], proxyImage, apacheImage }: Federation,
  keystone: Parameters<typeof administrator>[0],
): Parts {
  const names = Object.keys(identityProviders);
  const parts: Parts = {
    secrets: { "provider-proof": "password", "provider-cookies": "password" },
    programs: { [registration]: registrationOf(identityProviders) },
    afterwards: {
      "identity-providers": {
        command: pythonCommand("identity_providers.py", `${PROGRAMS}/${registration}`),
        env: [...administrator(keystone), { name: "PROOF", ...proof }],
      },
    },
  };
  if (names.length === 0) return parts;
  if (!proxyImage || !apacheImage)
    throw new UserError("Keystone's identity providers need HAProxy and Apache", {
      why: "HAProxy removes forged claim headers, and Apache authenticates users",
      remedy: "set proxyImage and apacheImage, or remove identityProviders",
    });
  return {
    ...parts,
    programs: {
      ...parts.programs,
      "proxy.cfg": proxyConfiguration(names),
      "apache.cfg": apacheConfiguration(identityProviders, publicUrl, port),
    },
    sidecars: { apache: apache(identityProviders, apacheImage, port) },
    egress: [...new Set(Object.values(identityProviders).map(({ issuer }) => portOf(issuer)))],
    methods: [protocol],
    config: {
      federation: {
        trusted_dashboard: dashboards.map((url) => `${url}/auth/websso/`),
        sso_callback_template: `${environment}/etc/keystone/sso_callback_template.html`,
      },
    },
  };
}

const portOf = (url: string): number => Number(new URL(url).port || 443);

/** What scripts/identity_providers.py makes sure of. */
function registrationOf(providers: IdentityProviders): string {
  const wanted = Object.entries(providers).map(([name, provider]) => {
    const domain = domainOf(name, provider);
    return { name, domain, rules: provider.mapping ?? usualMapping(domain) };
  });
  return `${JSON.stringify(wanted, null, 2)}\n`;
}

/** The container that logs people in. */
const apache = (
  providers: IdentityProviders,
  image: string,
  port: number,
): NonNullable<Workload["sidecars"]>[string] => ({
  image,
  command: ["sh", `${PROGRAMS}/apache.sh`, `${PROGRAMS}/apache.cfg`, folders.secrets, folders.complete],
  leave: noClients(port),
  env: [
    { name: "PROOF", ...proof },
    { name: "COOKIE_KEY", ...cookieKey },
  ],
  volumes: {
    "apache-programs": { path: PROGRAMS, files: ["apache.cfg", "apache.sh", "no-clients.sh"] },
    "apache-complete": { path: folders.complete, memory: true, sizeLimit: "1Mi" },
    ...Object.fromEntries(
      Object.entries(providers).map(([name, { secret }], index) => [
        `provider-${index}`,
        { path: `${folders.secrets}/${name}`, secret },
      ]),
    ),
  },
  resources: { requests: { cpu: "5m", memory: "32Mi" }, limits: { memory: "256Mi" } },
});
