keystone:
  description: Keystone, the identity service.
keystone.domains.NAME.ldap:
  description: Options of [ldap] for this domain. url is required.
  whole: true
  example: { url: "ldaps://ldap.example.org", user_tree_dn: "ou=people,dc=example,dc=org" }
keystone.domains.NAME.identity:
  description: Options of [identity] for this domain.
  example: { list_limit: 100 }
keystone.domains.NAME.secret:
  description: Secret with the bind user's password and, for a private CA, ca.crt.
  example: corp-ldap
keystone.identityProviders.NAME.issuer:
  description: Issuer URL of the OpenID Connect provider.
  example: https://login.example.org/realms/staff
keystone.identityProviders.NAME.clientId:
  description: Keystone's client ID at the provider.
  example: keystone
keystone.identityProviders.NAME.secret:
  description: Secret with clientSecret and, for a private CA, ca.crt.
  example: keystone-staff
keystone.identityProviders.NAME.domain:
  description: Keystone domain of its users.
  default: The provider's name
  example: employees
keystone.identityProviders.NAME.scopes:
  description: Scopes to request besides openid.
  default: "`[email, profile]`"
  example: [email, profile, groups]
keystone.identityProviders.NAME.mapping:
  description: Keystone's mapping rules.
  default: Users by the claim sub, groups by the claim groups
  whole: true
  example: [{ local: [{ user: { name: "{0}" } }], remote: [{ type: HTTP_OIDC_EMAIL }] }]
