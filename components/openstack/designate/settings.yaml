designate:
  description: Designate, the DNS service.
designate.nameServers:
  description: Hostnames in the zones' NS records.
  type: list of strings
  default: "`ns.DOMAIN`"
  example: [ns1.example.org, ns2.example.org]
designate.pools.NAME.nameServers:
  description: The same for an additional pool of DNS servers.
  type: list of strings
  example: [ns.corp.example]
designate.purgeAfterDays:
  description: Age in days at which deleted zones are purged.
  default: "`7`"
  example: 180
