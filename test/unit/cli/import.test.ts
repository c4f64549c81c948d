import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { readSettings } from "../../../settings/read";
import { file, run } from "./run";

const importValues = (...args: string[]) => run("config", "import", ...args);

/** What Pulumi hands over of a stack file. */
function settingsIn(text: string) {
  const { config } = parse(text) as { config: Record<string, unknown> };
  const texts = Object.entries(config).map(([key, value]) => [key, JSON.stringify(value)]);
  const base = { "genestack:footprint": "base", "genestack:domain": "example.org" };
  return readSettings({ ...base, ...Object.fromEntries(texts) });
}

const chart = file(
  "chart.yaml",
  "conf:",
  "  glance:",
  "    DEFAULT: { workers: 4, log_config_append: /etc/glance/logging.conf, enable_v1_api: false }",
  "    database: { max_retries: -1, connection: null }",
  "    oslo_messaging_notifications: { driver: messagingv2 }",
  "    glance_store: { default_backend: rbd, swift_password: hidden }",
  "  paste: { 'composite:root': { use: x } }",
);
const overrides = file(
  "overrides.yaml",
  "conf:",
  "  glance:",
  "    DEFAULT:",
  "      workers: '8'",
  "      enabled_backends: rbd:rbd",
  "      debug: 'True'",
  "      image_size_cap: many",
  "      enabled_import_methods: '[web-download]'",
  "      show_multiple_locations: 'false'",
  "    rbd: { rbd_store_chunk_size: '16' }",
  "    cors: { allowed_origin: [http://a, http://b] }",
  "    oslo_messaging_notifications: { driver: { type: multistring, values: [log, routing] } }",
  "    keystone_authtoken: { auth_type: password, password: hidden }",
);

test("Values become the settings of a stack: types by the catalogue, what is managed or default left out", async () => {
  const { code, out } = await importValues(chart, overrides);
  assert.equal(code, 0);
  assert.deepEqual(parse(out), {
    config: {
      "genestack:glance": {
        config: {
          "glance-api.conf": {
            DEFAULT: {
              workers: 8,
              // The preview refuses the group of this project's own store where the list does not name it.
              enabled_backends: { rbd: "rbd", file: "file" },
              debug: true,
              enabled_import_methods: ["web-download"],
            },
            oslo_messaging_notifications: { driver: ["log", "routing"] },
            glance_store: { default_backend: "rbd" },
            rbd: { rbd_store_chunk_size: 16 },
            cors: { allowed_origin: ["http://a", "http://b"] },
          },
        },
      },
    },
  });
  assert.equal(settingsIn(out).glance.config?.["glance-api.conf"]?.DEFAULT?.workers, 8);
});

test("The report says what became of each option, and shows no secret", async () => {
  const { out, err } = await importValues(chart, overrides);
  assert.doesNotMatch(out + err, /hidden/);
  assert.match(err, /unknown[^]*\[DEFAULT\] enable_v1_api: this group has no such option/);
  assert.match(err, /with an invalid value[^]*\[DEFAULT\] image_size_cap: must be an integer/);
  assert.match(err, /1 secret[^]*\[glance_store\] swift_password: store it in a Secret/);
  assert.match(err, /managed by this project[^]*\[keystone_authtoken\] auth_type, password/);
  assert.match(err, /equal to this project's default[^]*\[database\] max_retries/);
  assert.match(err, /the service's default[^]*\[DEFAULT\] show_multiple_locations/);
  assert.match(err, /oslo_messaging_notifications\] driver: instead of this project's "noop"/);
  assert.match(err, /not options of the service, skipped: conf.paste/);
});

test("Another release is part of the settings, --output takes them, --json both", async () => {
  const path = join(file("x"), "..", "stack.yaml");
  const { out } = await importValues(chart, "--output", path);
  assert.equal(out, "");
  assert.match(readFileSync(path, "utf8"), /^config:\n {2}genestack:glance:\n {4}config:/);
  const { settings, judgements } = JSON.parse((await importValues(chart, "--json")).out);
  assert.equal(settings["genestack:glance"].config["glance-api.conf"].DEFAULT.workers, 4);
  assert.ok(judgements.some(({ fate }: { fate: string }) => fate === "managed"));
});

test("Deprecated names become those of today, groups of drivers go with what names them", async () => {
  const values = file(
    "cinder.yaml",
    "conf:",
    "  cinder: { DEFAULT: { enabled_backends: 'rbd1,lvm', backup_driver_status_check_interval: 30 } }",
    "  backends:",
    "    rbd1: { volume_driver: cinder.volume.drivers.rbd.RBDDriver, rbd_pool: vms, volume_backend_name: rbd1 }",
  );
  const { out, err } = await importValues(values);
  assert.deepEqual(parse(out).config["genestack:cinder"].config["cinder.conf"], {
    DEFAULT: { enabled_backends: ["rbd1", "lvm"], backup_driver_stats_polling_interval: 30 },
    rbd1: {
      volume_driver: "cinder.volume.drivers.rbd.RBDDriver",
      rbd_pool: "vms",
      volume_backend_name: "rbd1",
    },
  });
  assert.match(err, /was \[DEFAULT\] backup_driver_status_check_interval/);
});

test("Neutron's parts go to their files; what is of a Python template is Python's", async () => {
  const values = file(
    "neutron.yaml",
    "conf:",
    "  neutron: { DEFAULT: { dns_domain: example.org. } }",
    "  plugins: { ml2_conf: { ml2: { type_drivers: 'flat,geneve' } }, taas: { x: { y: 1 } } }",
    "  ovn_metadata_agent: { DEFAULT: { metadata_workers: 3 } }",
  );
  const { out, err } = await importValues(values);
  assert.deepEqual(parse(out).config["genestack:neutron"].config, {
    "neutron.conf": { DEFAULT: { dns_domain: "example.org." } },
    "ml2_conf.ini": { ml2: { type_drivers: ["flat", "geneve"] } },
    "neutron_ovn_metadata_agent.ini": { DEFAULT: { metadata_workers: 3 } },
  });
  assert.match(err, /skipped: conf.plugins.taas/);
  const horizon = file(
    "horizon.yaml",
    "conf: { horizon: { local_settings: { config: { debug: 'True', endpoint_type: adminURL, raw: {} } } } }",
  );
  assert.deepEqual(
    parse((await importValues(horizon)).out).config["genestack:horizon"].config["local_settings.py"],
    { settings: { DEBUG: true, OPENSTACK_ENDPOINT_TYPE: "adminURL" } },
  );
});

test("What the preview would refuse is left out, with the preview's words", async () => {
  const neutron = file(
    "refused.yaml",
    "conf:",
    "  neutron:",
    "    DEFAULT: { dns_domain: example.org. }",
    "    nova: { endpoint_type: public, region_name: Somewhere }",
    "    oslo_messaging_notifications: { driver: messagingv2 }",
  );
  const { out, err } = await importValues(neutron);
  assert.deepEqual(parse(out).config["genestack:neutron"].config["neutron.conf"], {
    DEFAULT: { dns_domain: "example.org." },
  });
  assert.match(err, /3 refused by the preview[^]*\[nova\] endpoint_type: must be internal/);
  assert.match(err, /\[nova\] region_name: must be the value of genestack:region/);
  assert.match(err, /driver: fills the queue notifications, which has no consumer without Ceilometer/);
  // The list of stores and the section for logging in are this project's own, which know no group of that name.
  const login = file(
    "login.yaml",
    "conf: { nova: { neutron: { auth_section: elsewhere }, elsewhere: { username: nova, timeout: 5 } } }",
  );
  assert.match((await importValues(login)).err, /refused by the preview[^]*\[elsewhere\] .*: unknown group/);
  const own = file(
    "own.yaml",
    "conf: { neutron: { oslo_messaging_notifications: { driver: messagingv2, topics: billing } } }",
  );
  assert.match((await importValues(own)).err, /2 imported/);
});

test("Backends whose list is the chart's are taken over with the list", async () => {
  const cinder = file(
    "rbd.yaml",
    "conf:",
    "  backends:",
    "    rbd1: { volume_driver: cinder.volume.drivers.rbd.RBDDriver, rbd_pool: disks }",
    "    slow: { volume_backend_name: slow }",
  );
  const { out, err } = await importValues(cinder);
  assert.deepEqual(parse(out).config["genestack:cinder"].config["cinder.conf"], {
    DEFAULT: { enabled_backends: ["rbd1", "slow"] },
    rbd1: { volume_driver: "cinder.volume.drivers.rbd.RBDDriver", rbd_pool: "disks" },
    slow: { volume_backend_name: "slow" },
  });
  assert.match(err, /also declare them in genestack:cinder.backends/);
  const glance = file(
    "store.yaml",
    "storage: rbd",
    "conf: { glance: { rbd: { rbd_store_chunk_size: 16 } } }",
  );
  assert.deepEqual(
    parse((await importValues(glance)).out).config["genestack:glance"].config["glance-api.conf"],
    {
      DEFAULT: { enabled_backends: { rbd: "rbd", file: "file" } },
      rbd: { rbd_store_chunk_size: 16 },
    },
  );
});

test("All that values set is accounted for", async () => {
  const horizon = file(
    "themed.yaml",
    "pod: { replicas: { server: 2 } }",
    "conf:",
    "  software: { apache2: { binary: apache2 } }",
    "  horizon:",
    "    branding: { favicon: AAAA }",
    "    custom_panels: { x: y }",
    "    local_settings_d: { _9_x: 'X = 1' }",
    "    local_settings:",
    "      template: 'X = 1'",
    "      config: { show_openrc_file: 'False', use_ssl: 'True', secure_proxy_ssl_header: true, raw: { X: 1 } }",
  );
  const { leftOut } = JSON.parse((await importValues(horizon, "--json")).out);
  const settings = "conf.horizon.local_settings";
  assert.deepEqual(leftOut, [
    "conf.horizon.branding",
    "conf.horizon.custom_panels",
    `${settings}.config.raw`,
    `${settings}.config.secure_proxy_ssl_header`,
    `${settings}.config.use_ssl`,
    `${settings}.template`,
    "conf.horizon.local_settings_d",
    "conf.software",
    "pod",
  ]);
  const nova = file(
    "odd.yaml",
    "conf: { nova: { DEFAULT: { debug: true }, libvirt: 5 }, nova_ironic: text }",
  );
  assert.match((await importValues(nova)).err, /skipped: conf\.nova\.libvirt, conf\.nova_ironic/);
});

test("Texts without quotes mean what they say", async () => {
  const values = file(
    "plain.yaml",
    "conf:",
    "  cinder: { DEFAULT: { enabled_backends: disks, max_over_subscription_ratio: 1.10 } }",
    "  backends: { disks: { iscsi_write_cache: off, volume_backend_name: 0640 } }",
  );
  const { out } = await importValues(values);
  const { disks } = parse(out).config["genestack:cinder"].config["cinder.conf"];
  assert.deepEqual(disks, { iscsi_write_cache: "off", volume_backend_name: "0640" });
  const template = file("template.yaml", "conf: { nova: { DEFAULT: { debug: '{{ nova_debug }}' } } }");
  assert.match((await importValues(template)).err, /debug: contains the template {{ nova_debug }}; render/);
});

test("To find nothing is an error", async () => {
  await assert.rejects(
    importValues(file("empty.yaml")),
    /no options found in .*empty\.yaml: conf: is neither/,
  );
  await assert.rejects(importValues(file("pod.yaml", "pod: {}"), "--service", "nova"), /no options found in/);
  await assert.rejects(
    importValues(file("rootwrap.yaml", "conf: { rootwrap: text }"), "--service", "nova"),
    /no options for nova found in .*: found only conf\.rootwrap/,
  );
  await assert.rejects(importValues(chart, "--service", "nova"), /values are for glance, not for nova/);
  const stack = file("Pulumi.x.yaml", "config: { 'genestack:nova': { config: {} } }");
  await assert.rejects(importValues(stack), /is already a stack file.*\n {2}fix: genestack config check/);
  await assert.rejects(importValues(file("list.yaml", "- conf")), /does not contain a YAML map/);
  await assert.rejects(importValues(file("text.yaml", "conf: text")), /conf: is not a map/);
});

test("Rules on who may do what become policies, but for defaults and what the release does not know", async () => {
  const values = file(
    "policy.yaml",
    "conf:",
    "  nova: { oslo_policy: { policy_file: /etc/nova/policy.yaml } }",
    "  policy:",
    "    context_is_admin: role:admin",
    "    'os_compute_api:os-flavor-manage:create': rule:flavors",
    "    flavors: role:flavor_admin",
    "    'os_compute_api:os-cells': rule:cells",
    "    cells: role:admin",
    "    'os_compute_api:os-flavor-manage:delete': role:admin or",
  );
  const { out, err } = await importValues(values);
  const { policies } = parse(out).config["genestack:nova"];
  assert.deepEqual(policies, {
    "os_compute_api:os-flavor-manage:create": "rule:flavors",
    flavors: "role:flavor_admin",
  });
  assert.deepEqual(settingsIn(out).nova.policies, policies);
  assert.match(
    err,
    /2 unknown[^]*policy\.yaml os_compute_api:os-cells: is not a rule of nova[^]*policy\.yaml cells: /,
  );
  assert.match(
    err,
    /1 with an invalid value[^]*policy\.yaml os_compute_api:os-flavor-manage:delete: a check is missing/,
  );
  assert.match(err, /the service's default[^]*policy\.yaml context_is_admin/);
  assert.doesNotMatch(err, /conf\.policy/);
});

test("plugins that the image lacks and the address of Open vSwitch are left out, and named", async () => {
  const values = file(
    "neutron-overrides.yaml",
    "conf:",
    "  neutron:",
    "    DEFAULT: { service_plugins: 'qos,ovn-router,ovn-vpnaas,firewall_v2', dns_domain: example.org. }",
    "  ovn_metadata_agent:",
    "    ovs: { ovsdb_connection: 'tcp:127.0.0.1:6640' }",
  );
  const { out, err } = await importValues(values, "--service", "neutron");
  assert.deepEqual(settingsIn(out).neutron.config, {
    "neutron.conf": { DEFAULT: { dns_domain: "example.org." } },
  });
  assert.match(out + err, /service_plugins.*lack ovn-vpnaas.*firewall_v2/);
  assert.match(out + err, /ovsdb_connection.*socket/);
});
