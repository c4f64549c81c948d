import { portBehindProxy, programText } from "../../service/program";
import type { IdentityProvider, IdentityProviders } from "./identity-providers";

/*
 * What Apache and the proxy before it do for people who log in at an OpenID provider. Each provider has a port of its own,
 * for the module takes one per host. https://github.com/OpenIDC/mod_auth_openidc
 */

/** Where Apache's container has the Secrets of the providers, and what scripts/apache.sh makes of them. */
export const folders = { secrets: "/run/providers", complete: "/run/apache" };

const portOf = (index: number): number => 25000 + index;

/** Where browsers log in. */
const browserPath = (name: string) => `/v3/auth/OS-FEDERATION/identity_providers/${name}/protocols/openid`;
/** Where clients bring a token of the provider's. */
const tokenPath = (name: string) => `/v3/OS-FEDERATION/identity_providers/${name}/protocols/openid/auth`;

/** What the provider must know as a redirect URI of the client. */
export const redirectPath = (name: string) => `${browserPath(name)}/redirect`;

/** scripts/proxy.cfg with routes to Apache. They come last, so that Apache also gets only complete requests. */
export function proxyConfiguration(names: string[]): string {
  const paths = (name: string) => `${tokenPath(name)} ${browserPath(name)}/websso ${redirectPath(name)}`;
  const forgedClaims = `  # Keystone believes what Apache tells it in such headers. To Keystone, - and _ in them are the same.
  http-request del-header oidc -m beg
`;
  return `${programText("proxy.cfg").replace(/^(?= {2}use_backend )/m, forgedClaims)}${names.map((name) => `  use_backend provider-${name} if { path ${paths(name)} }`).join("\n")}
${names.map((name, index) => `\nbackend provider-${name}\n  server apache 127.0.0.1:${portOf(index)}\n`).join("")}`;
}

const modules = [
  ...["mpm_prefork", "authn_core", "authz_core", "authz_user", "headers", "proxy", "proxy_http"],
  "auth_openidc",
];

/** The configuration of Apache before an API on `port`. scripts/apache.sh writes the clients' secrets beside it. */
export function apacheConfiguration(providers: IdentityProviders, publicUrl: string, port: number): string {
  const { protocol, host } = new URL(publicUrl);
  return `DefaultRuntimeDir /tmp
PidFile /tmp/apache.pid
ErrorLog /dev/stderr
LogLevel warn
ServerName localhost
${modules.map((name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so`).join("\n")}

# A process for each request: what the module keeps of a provider's token endpoints is valid for one only.
StartServers 2
MinSpareServers 2
MaxRequestWorkers 16
MaxConnectionsPerChild 1
LimitRequestFieldSize 65536

# The address that browsers have.
RequestHeader set X-Forwarded-Proto ${protocol.slice(0, -1)} early
RequestHeader set X-Forwarded-Host ${host} early
OIDCXForwardedHeaders X-Forwarded-Proto X-Forwarded-Host

# In the browser, for other pods as well, and for no longer than the way back to the dashboard takes: whoever logs in again
# is asked by the provider.
OIDCSessionType client-cookie
OIDCSessionInactivityTimeout 30
OIDCSessionMaxDuration 60
OIDCCookieSameSite On
OIDCPKCEMethod S256

# The names that Keystone's documentation has, and its sign between several values.
OIDCClaimPrefix OIDC-
OIDCClaimDelimiter ;
# Keystone reads headers as ISO 8859-1.
OIDCPassClaimsAs headers latin1
${Object.entries(providers)
  .map(([name, provider], index) => hostOf(name, provider, portOf(index), publicUrl, port))
  .join("")}`;
}

function hostOf(
  name: string,
  { issuer, clientId, scopes = ["email", "profile"] }: IdentityProvider,
  port: number,
  publicUrl: string,
  apiPort: number,
): string {
  const metadata = `${issuer.replace(/\/$/, "")}/.well-known/openid-configuration`;
  return `
Listen 127.0.0.1:${port}
<VirtualHost 127.0.0.1:${port}>
  OIDCProviderMetadataURL ${metadata}
  OIDCOAuthServerMetadataURL ${metadata}
  OIDCClientID "${clientId}"
  OIDCOAuthClientID "${clientId}"
  Include ${folders.complete}/${name}.conf
  <IfFile ${folders.secrets}/${name}/ca.crt>
    OIDCCABundlePath ${folders.secrets}/${name}/ca.crt
  </IfFile>
  OIDCScope "${["openid", ...scopes].join(" ")}"
  OIDCRedirectURI ${publicUrl}${redirectPath(name)}
  OIDCCookiePath ${browserPath(name)}
  # Else a cookie of another provider would do.
  OIDCCryptoPassphrase "${name} \${COOKIE_KEY}"

  ProxyPass / http://127.0.0.1:${portBehindProxy(apiPort)}/
  RequestHeader set OIDC-proof "${name} \${PROOF}"
  # Keystone needs none of them.
  RequestHeader unset Cookie
  RequestHeader unset Authorization
  RequestHeader unset OIDC_access_token
  <Location ${browserPath(name)}>
    AuthType openid-connect
    Require valid-user
  </Location>
  <Location ${tokenPath(name)}>
    AuthType oauth20
    # A token that was made for another client must not open this cloud.
    <RequireAny>
      Require claim "aud:${clientId}"
      Require claim "azp:${clientId}"
      Require claim "client_id:${clientId}"
    </RequireAny>
  </Location>
</VirtualHost>
`;
}
