import assert from "node:assert/strict";
import { test } from "node:test";
import { horizon } from "../../../components/openstack/horizon";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const endpoints = {
  compute: "http://nova-api.openstack.svc:8774/v2.1",
  volumev3: "http://cinder-api.openstack.svc:8776/v3/%(project_id)s",
};

const valuesOf = (
  publicUrl = "https://dashboard.cloud.example.org",
  policies = {},
  identityProviders?: string[],
) => {
  const { namespace, cache, keystone } = around();
  const description = horizon({
    namespace,
    publicUrl,
    cache,
    keystone: keystone!,
    services: [{ service: "nova", endpoints, policies }],
    identityProviders,
  });
  return serviceValues(description, around({ publicUrl, database: undefined, queue: undefined }));
};

const { workloads, files, jobs, egress } = valuesOf();
const { command, init, env, volumes, health, healthHost } = workloads.dashboard!;

test("Horizon is served by uwsgi, its files as well, from where they are made before", () => {
  for (const argument of [
    "--set=application=horizon_wsgi:load",
    "--static-map=/static=/var/lib/horizon/static",
  ])
    assert.ok(command.includes(argument), argument);
  assert.match(init!.files!.command.join(" "), /collectstatic.*\/programs\/horizon_compress\.py/);
  assert.match(files["local_settings.py"]!, /^STATIC_ROOT = "\/var\/lib\/horizon\/static"$/m);
  // The image is read-only, and the volume outlives a container.
  assert.deepEqual(volumes!.state, { path: "/var/lib/horizon" });
});

test("the settings of a cloud are found ahead of those in the image", () => {
  assert.deepEqual(volumes!.programs, {
    path: "/programs",
    files: [
      "local.py",
      "horizon_compress.py",
      "horizon_login.py",
      "horizon_cache.py",
      "cache_login.py",
      "horizon_wsgi.py",
      "horizon_actions.py",
      "wsgi_loader.py",
      "auth_middleware.py",
      "advisories.py",
    ],
  });
  assert.ok(env!.some((one) => one.name === "PYTHONPATH" && "value" in one && one.value === "/programs"));
});

test("all pods sign with one key, which no file holds", () => {
  const key = { name: "OS_SETTINGS__SECRET_KEY", secret: "horizon-secret-key", key: "password" };
  assert.deepEqual(
    env!.find(({ name }) => name === key.name),
    key,
  );
  assert.doesNotMatch(files["local_settings.py"]!, /SECRET_KEY/);
});

test("only its own names are answered to, and the check asks for one of them", () => {
  assert.match(
    files["local_settings.py"]!,
    /^ALLOWED_HOSTS = \[\s*"dashboard\.cloud\.example\.org",\s*"horizon-dashboard\.openstack\.svc",\s*\]$/m,
  );
  assert.deepEqual([health, healthHost], ["/auth/login/", "dashboard.cloud.example.org"]);
});

test("cookies are for https only where clients use it, and only then a header of the gateway is believed", () => {
  const plain = valuesOf("http://172.30.0.1:30080").files["local_settings.py"]!;
  assert.match(files["local_settings.py"]!, /^CSRF_COOKIE_SECURE = True\nSESSION_COOKIE_SECURE = True$/m);
  assert.match(files["local_settings.py"]!, /^SECURE_PROXY_SSL_HEADER = \[\s*"HTTP_X_FORWARDED_PROTO",/m);
  assert.match(plain, /^CSRF_COOKIE_SECURE = False\nSESSION_COOKIE_SECURE = False$/m);
  assert.doesNotMatch(plain, /SECURE_PROXY_SSL_HEADER/);
  assert.match(plain, /^CSRF_TRUSTED_ORIGINS = \[\s*"http:\/\/172\.30\.0\.1:30080",\s*\]$/m);
});

test("sessions are on all servers of the cache, and there is no database, no queue, no user", () => {
  for (const server of around().cache.servers) assert.match(files["local_settings.py"]!, new RegExp(server));
  assert.deepEqual(jobs, {});
  assert.ok(!env!.some(({ name }) => /DATABASE|QUEUE|KEYSTONE/.test(name)));
});

test("it reaches Keystone and the services that it shows, inside the cloud", () => {
  assert.match(files["local_settings.py"]!, /^OPENSTACK_ENDPOINT_TYPE = "internalURL"$/m);
  assert.deepEqual(
    egress,
    [11211, 5000, 8080, 8774, 8776].map((port) => ({ port, namespace: "openstack" })),
  );
});

test("services' policies are copied to where Horizon looks for them, so that it offers what they allow", () => {
  const policies = { "os_compute_api:os-flavor-manage:create": "role:flavor_admin" };
  const { files, workloads } = valuesOf(undefined, policies);
  assert.equal(files["nova_policy.yaml"], "os_compute_api:os-flavor-manage:create: role:flavor_admin\n");
  assert.deepEqual(workloads.dashboard!.volumes!.config!.files, ["local_settings.py", "nova_policy.yaml"]);
});

test("people of any domain log in, and who names none is of the default one", () => {
  assert.match(files["local_settings.py"]!, /^OPENSTACK_KEYSTONE_MULTIDOMAIN_SUPPORT = True$/m);
  // The first one that knows a path answers.
  assert.match(
    files["local_settings.py"]!,
    /^AUTHENTICATION_URLS = \[\s*"horizon_login",\s*"openstack_auth\.urls",\s*\]$/m,
  );
});

test("people may log in at a provider, through Keystone's public address, and do with a password by default", () => {
  assert.doesNotMatch(files["local_settings.py"]!, /WEBSSO/);
  const settings = valuesOf(undefined, {}, ["staff"]).files["local_settings.py"]!;
  assert.match(settings, /^WEBSSO_KEYSTONE_URL = "https:\/\/identity\.cloud\.example\.org\/v3"$/m);
  assert.match(
    settings,
    /^WEBSSO_CHOICES = \[\s*\[\s*"credentials",\s*"Keystone",\s*\],\s*\[\s*"staff",\s*"staff",/m,
  );
  assert.match(settings, /^WEBSSO_IDP_MAPPING = \{\s*"staff": \[\s*"staff",\s*"openid",/m);
  // What the browser says it comes from is no address for pods.
  assert.match(settings, /^WEBSSO_USE_HTTP_REFERER = False$/m);
});

function settingsWith(args: Partial<Parameters<typeof horizon>[0]>): string {
  const { namespace, publicUrl, cache, keystone } = around();
  const description = horizon({ namespace, publicUrl, cache, keystone: keystone!, services: [], ...args });
  const { files } = serviceValues(description, around({ database: undefined, queue: undefined }));
  return files["local_settings.py"]!.replaceAll(/\s/g, "");
}

test("volume backups and consoles are offered only where they exist", () => {
  assert.match(settingsWith({ volumeBackups: true }), /OPENSTACK_CINDER_FEATURES=\{"enable_backup":True/);
  assert.match(settingsWith({}), /OPENSTACK_CINDER_FEATURES=\{"enable_backup":False/);
  assert.match(settingsWith({}), /CONSOLE_TYPE="VNC"/);
  assert.match(settingsWith({ consoles: false }), /CONSOLE_TYPE=""/);
});

test("administrators choose among the network types and physical networks that Neutron has", () => {
  const providerNetworks = { racks: { bridge: "br-racks", flat: false, vlans: "100:200" } };
  assert.match(
    settingsWith({ network: { tunnel: "vxlan", providerNetworks } }),
    /"supported_provider_types":\["vxlan","vlan",\],"physical_networks":\["racks",\]/,
  );
  assert.match(
    settingsWith({ network: { tunnel: "geneve", providerNetworks: { physnet1: { bridge: "br-ex" } } } }),
    /"supported_provider_types":\["geneve","flat",\]/,
  );
});
