import assert from "node:assert/strict";
import { test } from "node:test";
import { keystone } from "../../../components/openstack/keystone";
import type { Configuration } from "../../../components/service/configuration";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const keystoneWith = (config?: Configuration) =>
  keystone({
    namespace: "openstack",
    region: "RegionOne",
    publicUrl: "https://identity.cloud.example.org",
    config,
  });
const description = keystoneWith();
const { jobs, cronJobs, config } = description;
const values = serviceValues(description, around({ queue: undefined, keystone: undefined }));

/** Numbers of keys that the configuration, the first Job and the rotations go by. */
const numbersOfKeys = ({ config, jobs, cronJobs }: typeof description) => [
  config["keystone.conf"].fernet_tokens.max_active_keys,
  config["keystone.conf"].fernet_receipts.max_active_keys,
  Number(jobs["fernet-setup"].command.at(-1)),
  Number(cronJobs["fernet-rotate"].command.at(-1)),
];

test("a token can be decrypted for as long as a service may use it", () => {
  const [, hours] = /^0 \*\/(\d+) \* \* \*$/.exec(cronJobs["fernet-rotate"].schedule)!;
  for (const keys of numbersOfKeys(description)) {
    // All keys but the staged and the primary one are there for tokens of former times.
    assert.ok((keys - 2) * Number(hours) >= 1 + 48, `${keys} keys`);
    assert.ok((keys - 3) * Number(hours) < 1 + 48, `${keys} keys are more than needed`);
  }
});

test("longer tokens come with more keys", () => {
  const longer = keystoneWith({ "keystone.conf": { token: { expiration: 24 * 3600 } } });
  assert.deepEqual(new Set(numbersOfKeys(longer)), new Set([8]));
  const shorter = keystoneWith({ "keystone.conf": { token: { expiration: 3600, allow_expired_window: 0 } } });
  assert.deepEqual(new Set(numbersOfKeys(shorter)), new Set([3]));
});

test("credentials are encrypted anew before the key that they were encrypted with goes", () => {
  const { init, command, volumes } = cronJobs["credential-rotate"];
  assert.deepEqual(init.migrate.command.slice(1), ["credential_migrate"]);
  assert.deepEqual(command.slice(2), ["rotate", "keystone-credential-keys", "4"]);
  assert.equal(volumes["credential-keys"].secret, "keystone-credential-keys");
});

test("bootstrap waits for the tables and for both kinds of keys, and the API for bootstrap", () => {
  assert.deepEqual(jobs.bootstrap.dependsOn, ["Job/db-sync", "Job/fernet-setup", "Job/credential-setup"]);
  assert.ok(values.workloads.api!.dependsOn!.includes("Job/bootstrap"));
});

test("a program that makes keys may read and change its own Secret and nothing else", () => {
  const pods = { ...values.jobs, ...values.cronJobs, ...values.workloads };
  const rules = Object.entries(pods).flatMap(([name, pod]) =>
    pod.rules ? [[name, pod.rules] as const] : [],
  );
  const secretOf = (name: string) => `keystone-${name.split("-")[0]}-keys`;
  assert.deepEqual(rules.map(([name]) => name).sort(), [
    "credential-rotate",
    "credential-setup",
    "fernet-rotate",
    "fernet-setup",
  ]);
  for (const [name, given] of rules)
    assert.deepEqual(given, [
      { apiGroups: [""], resources: ["secrets"], resourceNames: [secretOf(name)], verbs: ["get", "patch"] },
    ]);
});

test("keys are mounted where the configuration looks for them", () => {
  const { volumes } = description.workloads.api;
  const options = config["keystone.conf"];
  assert.equal(options.fernet_tokens.key_repository, volumes["fernet-keys"].path);
  assert.equal(options.fernet_receipts.key_repository, volumes["fernet-keys"].path);
  assert.equal(options.credential.key_repository, volumes["credential-keys"].path);
  for (const [, { secret }] of Object.entries(volumes).filter(([name]) => name !== "programs"))
    assert.equal(description.secrets[secret.replace("keystone-", "") as "fernet-keys"], "filled");
});

test("bootstrap registers Keystone itself, inside and outside", () => {
  const env = Object.fromEntries(jobs.bootstrap.env.map(({ name, ...from }) => [name, from]));
  const inside = { value: "http://keystone-api.openstack.svc:5000/v3" };
  assert.deepEqual(env, {
    OS_BOOTSTRAP_PASSWORD: { secret: "keystone-admin", key: "password" },
    OS_BOOTSTRAP_REGION_ID: { value: "RegionOne" },
    OS_BOOTSTRAP_ADMIN_URL: inside,
    OS_BOOTSTRAP_INTERNAL_URL: inside,
    OS_BOOTSTRAP_PUBLIC_URL: { value: "https://identity.cloud.example.org/v3" },
  });
});

test("who is deployed stays in the catalogue; a Keystone that is not told leaves it alone", () => {
  assert.equal("deregister" in description.afterwards, false);
  const told = keystone({
    ...{ namespace: "openstack", region: "RegionOne", publicUrl: "https://identity.cloud.example.org" },
    services: ["keystone", "glance"],
  });
  const { command } = told.afterwards.deregister!;
  assert.deepEqual(command.slice(2), ["RegionOne", "openstack", "service", "keystone", "glance"]);
  const { egress } = serviceValues(told, around({ keystone: undefined }));
  assert.ok(egress!.some(({ port }) => port === 5000));
});

test("tables are widened before the new release starts, and narrowed once the old one is gone", () => {
  assert.deepEqual(values.jobs!["db-sync"]!.command.slice(1), ["db_sync", "--expand"]);
  const { command, dependsOn } = values.jobs!["db-contract"]!;
  assert.deepEqual(command.slice(1), ["db_sync", "--contract"]);
  assert.deepEqual(dependsOn, ["Deployment/api"]);
});

test("passwords are as long as their algorithm takes them, and bcrypt's rounds are for bcrypt alone", () => {
  const identityFor = (password_hash_algorithm?: string) =>
    keystoneWith({
      "keystone.conf": { identity: password_hash_algorithm ? { password_hash_algorithm } : {} },
    }).config["keystone.conf"].identity;
  assert.deepEqual(identityFor(), { max_password_length: 72, password_hash_rounds: 10 });
  assert.deepEqual(identityFor("scrypt"), {});
});

test("trusts that have expired are deleted", () => {
  assert.deepEqual(cronJobs["trust-flush"].command.slice(1), ["trust_flush"]);
});

test("domains of people in LDAP have a file each, complete in memory only, and their servers can be reached", () => {
  const corp = {
    ldap: { url: "ldaps://a.corp.example.org, ldap://b.corp.example.org:3268" },
    secret: "corp",
  };
  const partners = {
    ldap: { url: "ldap://partners.example.org", pool_connection_timeout: 90 },
    identity: { list_limit: 100 },
  };
  const given = {
    ...{ namespace: "openstack", region: "RegionOne", publicUrl: "https://identity.cloud.example.org" },
    domains: { corp, partners },
  };
  const { files, workloads, jobs, egress } = serviceValues(keystone(given), around({ keystone: undefined }));
  assert.equal(
    files["keystone.partners.conf"],
    "[identity]\ndriver = ldap\nlist_limit = 100\n\n[ldap]\nconnection_timeout = 10\npool_connection_timeout = 90\n" +
      "pool_retry_max = 1\npool_connection_lifetime = 60\nurl = ldap://partners.example.org\n",
  );
  assert.match(files["keystone.conf"]!, /^domain_specific_drivers_enabled = true$/m);
  const [, folder] = /^domain_config_dir = (.*)$/m.exec(files["keystone.conf"]!)!;
  const { init, volumes } = workloads.api!;
  assert.equal(init!.domains!.command.at(-1), folder);
  assert.deepEqual(volumes!.domains, { path: folder, memory: true, sizeLimit: "1Mi" });
  assert.deepEqual(volumes!["ldap-0"], { path: `${init!.domains!.command.at(-2)}/corp`, secret: "corp" });
  assert.equal(volumes!["ldap-1"], undefined);
  assert.deepEqual(volumes!.config!.files, ["keystone.conf", "keystone.corp.conf", "keystone.partners.conf"]);
  // They must exist when Keystone reads the files.
  assert.deepEqual(jobs!.bootstrap!.command.slice(-2), ["corp", "partners"]);
  assert.deepEqual(egress!.slice(-3), [{ port: 636 }, { port: 3268 }, { port: 389 }]);
});

test("every release has TOTP after its default methods, and a short lockout", () => {
  for (const [release, last] of [
    ["2024.1", ["application_credential", "totp"]],
    ["2026.2", ["ec2credential", "totp"]],
  ] as const) {
    const own = keystone({
      namespace: "openstack",
      region: "RegionOne",
      publicUrl: "http://identity",
      release,
    });
    const { auth, security_compliance } = own.config["keystone.conf"];
    assert.deepEqual(auth.methods.slice(-2), last);
    assert.deepEqual(security_compliance, { lockout_failure_attempts: 10, lockout_duration: 300 });
    assert.ok(own.workloads.api.volumes.programs!.files!.includes("keystone_totp.py"), release);
  }
});
