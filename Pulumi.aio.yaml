# yaml-language-server: $schema=settings/stack.schema.json
config:
  genestack:footprint: aio
  genestack:release: "2026.1"
  genestack:domain: genestack.test
  genestack:gateway:
    certificate:
      authority: {}
  genestack:imageRegistry: genestack.local
