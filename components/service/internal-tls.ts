import { optionTypes } from "../../releases/catalogue/check";
import type { Configuration, Groups } from "./configuration";
import type { Surroundings } from "./surroundings";
import type { EnvValues, VolumeValues } from "./values";

/* TLS with the cloud's other servers: which authorities vouch for them, and who is to be told. */

const folders = { services: "/etc/internal-tls", database: "/etc/database-tls" };

/** Where pods have the certificate of the authority that vouches for other services and the queue. */
export const authorityFile = `${folders.services}/ca.crt`;

/**
 * The query of a database's URL. The server's certificate has names that are not those of the proxies before it. Its
 * authority is its own, and gives no one else a certificate: https://github.com/mariadb-operator/mariadb-operator/blob/main/docs/configure/tls.md
 */
export const databaseTls = `ssl_ca=${folders.database}/ca.crt&ssl_check_hostname=false`;

/** Options of whatever group that name the authority of other services. */
const options = [
  "cafile",
  "ca_file",
  "ca_certificates_file",
  "verify_ssl_path",
  "glance_ca_certificates_file",
  "nova_ca_certificates_file",
];

/** Tells every client of another service in a configuration which authority to trust. */
export function trustingConfiguration(
  service: string,
  release: string,
  configuration: Configuration,
): Configuration {
  const files = Object.entries(configuration).map(([file, groups]): [string, Groups] => {
    const typeOf = optionTypes(service, release, file, groups);
    const trusting = Object.keys(groups).map((group): [string, Groups[string]] => {
      // A deprecated name has no effect beside the current one, and the options check refuses that.
      const cafile = typeOf(group, "cafile");
      const isSuperseded = (option: string): boolean =>
        cafile?.formerly?.includes(`${group}.${option}`) ||
        Boolean(cafile && typeOf(group, option)?.deprecated);
      const known = options.filter(
        (option) => typeOf(group, option) && (option === "cafile" || !isSuperseded(option)),
      );
      return [group, Object.fromEntries(known.map((option) => [option, authorityFile]))];
    });
    return [file, Object.fromEntries(trusting.filter(([, told]) => Object.keys(told).length > 0))];
  });
  return Object.fromEntries(files);
}

export const serviceTrustVolume = (secret: string): Record<string, VolumeValues> => ({
  "internal-tls": { path: folders.services, secret },
});

/** The authorities, for pods that are a client of any server. */
export const trustVolumes = ({
  trust,
}: NonNullable<Surroundings["internalTls"]>): Record<string, VolumeValues> => ({
  ...serviceTrustVolume(trust.services),
  "database-tls": { path: folders.database, secret: trust.database },
});

/** For programs that have no options, and ask nobody but other services: Jobs. */
export const trustVariable: EnvValues = { name: "REQUESTS_CA_BUNDLE", value: authorityFile };
