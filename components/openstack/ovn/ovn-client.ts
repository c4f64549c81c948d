import { environmentName } from "../../service/configuration";
import type { Ovn } from "./index";
import { identityVolume, ovnIdentity } from "./access";

/* What services of OpenStack need that write into OVN's databases: Neutron, and Octavia. */

/** Options of [ovn] with which they show who they are. */
export const ovnLogin = {
  ...{ ovn_nb_private_key: ovnIdentity.file, ovn_nb_certificate: ovnIdentity.file },
  ...{ ovn_sb_private_key: ovnIdentity.file, ovn_sb_certificate: ovnIdentity.file },
  ...{ ovn_nb_ca_cert: ovnIdentity.file, ovn_sb_ca_cert: ovnIdentity.file },
};

/** Where the databases are, and the Secret to them, for a pod whose command is one of `withOvnAddresses`. */
export const ovnClient = ({ northbound, southbound }: Pick<Ovn, "northbound" | "southbound">) => ({
  env: [
    { name: environmentName("ovn", "ovn_nb_connection"), value: northbound },
    { name: environmentName("ovn", "ovn_sb_connection"), value: southbound },
  ],
  volumes: { ovn: identityVolume },
});

export const withOvnAddresses = (...command: string[]): string[] => [
  ...["sh", "/programs/ovn-addresses.sh"],
  ...command,
];
