const tcpPorts = {
  SSH: 22,
  SMTP: 25,
  HTTP: 80,
  HTTPS: 443,
  MySQL: 3306,
  RDP: 3389,
  PostgreSQL: 5432,
};

type Preset = {
  name: string;
  ip_protocol: string;
  from_port: string;
  to_port: string;
};

const preset = (name: string, protocol: string, from: number, to: number = from): Preset => ({
  name,
  ip_protocol: protocol,
  from_port: `${from}`,
  to_port: `${to}`,
});

/** The choices of the form for a security group rule. They replace Horizon's three, so those are repeated. */
export const rulePresets: Record<string, Preset> = {
  all_tcp: preset("All TCP", "tcp", 1, 65535),
  all_udp: preset("All UDP", "udp", 1, 65535),
  all_icmp: preset("All ICMP", "icmp", -1),
  ...Object.fromEntries(
    Object.entries(tcpPorts).map(([name, port]) => [name.toLowerCase(), preset(name, "tcp", port)]),
  ),
};
