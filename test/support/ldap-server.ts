import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { network } from "../../local/node/node";
import { selfSigned } from "./certificate";
import { eventually } from "./cloud";

export const suffix = "dc=example,dc=org";
export const bindUser = { dn: `cn=keystone,${suffix}`, password: ' pa$s "word" #1' };
export const ldapUser = { name: "alice", password: "alice's password", group: "operators" };

export interface LdapServer {
  /** One for each port. */
  urls: string[];
  certificate: string;
  stop: () => void;
}

const entries = `dn: ${suffix}
objectClass: domain

dn: ou=people,${suffix}
objectClass: organizationalUnit

dn: cn=${ldapUser.name},ou=people,${suffix}
objectClass: inetOrgPerson
sn: ${ldapUser.name}
userPassword: ${ldapUser.password}

dn: ou=groups,${suffix}
objectClass: organizationalUnit

dn: cn=${ldapUser.group},ou=groups,${suffix}
objectClass: groupOfNames
ou: ${ldapUser.group}
member: cn=${ldapUser.name},ou=people,${suffix}
`;

const configuration = (folder: string): string => `include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
moduleload /usr/lib/ldap/back_mdb.so
TLSCertificateFile ${folder}/tls.crt
TLSCertificateKeyFile ${folder}/tls.key
require authc
database mdb
directory ${folder}/data
suffix ${suffix}
rootdn ${bindUser.dn}
rootpw ${JSON.stringify(bindUser.password)}
`;

/** Starts OpenLDAP on this machine, with TLS and one user in one group. It refuses anonymous searches. */
export async function startLdapServer(ports: number[]): Promise<LdapServer> {
  await run("sh", [join(project, "lib/prerequisites.sh"), "ldap-server"], { timeout: 600 });
  const folder = mkdtempSync(join(tmpdir(), "genestack-ldap-"));
  const file = join(folder, "slapd.conf");
  const certificate = await selfSigned(`IP:${network.machine}`, join(folder, "tls.key"));
  mkdirSync(join(folder, "data"));
  writeFileSync(join(folder, "tls.crt"), certificate);
  writeFileSync(file, configuration(folder));
  await run("/usr/sbin/slapadd", ["-f", file], { input: entries });
  const urls = ports.map((port) => `ldaps://${network.machine}:${port}`);
  const server = spawn("/usr/sbin/slapd", ["-f", file, "-h", urls.join(" "), "-d", "0"], {
    stdio: "inherit",
  });
  await eventually("slapd listens", 30, async () => {
    const socket = connect(ports[0]!, network.machine);
    await once(socket, "connect");
    return socket.destroy();
  });
  return {
    urls,
    certificate,
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true });
    },
  };
}
