import { z } from "zod";
import type { Config } from "../../../releases/catalogue/types";
import { objectName } from "../../chart/name-settings";
import type { Groups } from "../../service/configuration";
import type { Pod } from "../../service/description";
import { pythonCommand } from "../../service/program";

/*
 * Domains whose people are in LDAP, each with a file of its own:
 * https://docs.openstack.org/keystone/latest/admin/configuration.html#domain-specific-configuration
 */

const url = "ldaps?:\\/\\/[^\\s,]+";
const option = z.union([z.string(), z.number(), z.boolean(), z.array(z.string())]);

const ldapDomain = z.strictObject({
  /** Options of [ldap]; the password is in the Secret. */
  ldap: z
    .object({
      url: z
        .string()
        .regex(
          new RegExp(`^${url}(\\s*,\\s*${url})*$`),
          "a URL such as ldaps://ldap.example.org, or a comma-separated list of URLs",
        ),
    })
    .catchall(option),
  /** Options of [identity] for this domain, such as `list_limit`. */
  identity: z.record(z.string(), option).optional(),
  /**
   * Secret with the password of [ldap] user under the key `password`, and under `ca.crt` the certificate of the authority
   * that vouches for the servers. The operator makes it in the namespace of the services.
   */
  secret: objectName.optional(),
});

/** A domain for people, which is none of those of the cloud's own users. */
export const domainName = z
  .string()
  .regex(
    /^(?!(default|service|heat)$)[a-z0-9][a-z0-9._-]{0,63}$/i,
    "a domain name of letters, digits, dots, dashes and underscores, and not Default, service or heat, " +
      "which hold the cloud's own users",
  );

/** By the names of their domains. */
export const ldapDomains = z.record(domainName, ldapDomain);

type Options = NonNullable<Config<"keystone">["keystone.conf"]>;

/** The same as a program writes it, with the options that Keystone has. */
export interface LdapDomain extends Pick<z.output<typeof ldapDomain>, "secret"> {
  ldap: NonNullable<Options["ldap"]> & { url: string };
  identity?: Options["identity"];
}

export type LdapDomains = Record<string, LdapDomain>;

/** Where Keystone looks for the files of domains: scripts/ldap_domains.py writes them there, passwords included. */
const complete = "/run/keystone/domains";

/** Where that program finds the Secrets, each in a folder named as the domain. */
const secrets = "/run/keystone/secrets";

/** Options of [identity] for all domains. */
export const domainOptions = (
  domains: LdapDomains,
): { domain_specific_drivers_enabled?: boolean; domain_config_dir?: string } =>
  Object.keys(domains).length > 0
    ? { domain_specific_drivers_enabled: true, domain_config_dir: complete }
    : {};

/** Keystone has no timeouts by default: a request waits for a lost LDAP server until uWSGI kills it, and never tries the next. */
const failover = {
  connection_timeout: 10,
  pool_connection_timeout: 10,
  // ldappool and python-ldap both retry, so the default of 3 means 12 attempts for each server. This means 2.
  pool_retry_max: 1,
  // ldappool keeps a connection that has timed out.
  pool_connection_lifetime: 60,
};

/** The file of each domain, but for what is secret. */
export const domainFiles = (domains: LdapDomains): Record<string, Groups> =>
  Object.fromEntries(
    Object.entries(domains).map(([domain, { ldap, identity }]) => [
      `keystone.${domain}.conf`,
      // The catalogue's types have no index signature.
      { identity: { driver: "ldap", ...identity }, ldap: { ...failover, ...ldap } } as unknown as Groups,
    ]),
  );

/** What the pods of Keystone's API have for them. */
export function domainAccess(domains: LdapDomains): Pick<Pod, "files" | "init" | "volumes"> {
  if (Object.keys(domains).length === 0) return {};
  const mounted = Object.entries(domains).flatMap(([domain, { secret }], index) =>
    secret ? [[`ldap-${index}`, { path: `${secrets}/${domain}`, secret }]] : [],
  );
  return {
    files: ["keystone.conf", ...Object.keys(domainFiles(domains))],
    init: { domains: { command: pythonCommand("ldap_domains.py", secrets, complete) } },
    volumes: {
      domains: { path: complete, memory: true, sizeLimit: "1Mi" },
      ...Object.fromEntries(mounted),
    },
  };
}

/** Ports of the LDAP servers. */
export const ldapPorts = (domains: LdapDomains): number[] => [
  ...new Set(
    Object.values(domains).flatMap(({ ldap }) =>
      ldap.url.split(",").map((one) => {
        const { protocol, port } = new URL(one.trim());
        return Number(port || (protocol === "ldaps:" ? 636 : 389));
      }),
    ),
  ),
];
