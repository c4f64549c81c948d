barbican:
  description: Barbican, the key manager.
