# yaml-language-server: $schema=settings/stack.schema.json
config:
  genestack:footprint: base
  genestack:release: "2026.1"
  genestack:domain: cloud.example.org
  genestack:internalTls: "true"
  genestack:monitoring:
    enabled: true
