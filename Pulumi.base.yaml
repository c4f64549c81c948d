# yaml-language-server: $schema=settings/stack.schema.json
config:
  genestack:footprint: base
  genestack:domain: cloud.example.org
