import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { UsageError } from "../../../cli/command";
import { file, run } from "./run";

const check = (...args: string[]) => run("config", "check", ...args);

const nova = file(
  "nova.conf",
  "[DEFAULT]",
  "debug = maybe",
  "cpu_allocation_ratio = 16",
  "transport_url = rabbit://nova:hidden@queue",
  "",
  "[oslo_messaging_rabbit]",
  "rabbit_quorum_queues = true",
  "rabbit_passwrd = hidden",
  "no option",
  "[libvrt]",
  "password = hidden",
);

test("Findings with their lines, and the exit code that says there are errors", async () => {
  const { code, out } = await check(nova);
  assert.equal(code, 1);
  assert.match(out, /nova.conf:2: error: \[DEFAULT\] debug = "maybe": must be true or false/);
  assert.match(out, /nova.conf:7: error: .*rabbit_quorum_queues: .*did you mean "rabbit_quorum_queue"/);
  assert.match(out, /nova.conf:9: error: the line has neither/);
  assert.match(out, /nova.conf:10: error: \[libvrt\]: unknown group, did you mean "libvirt"/);
  assert.match(out, /nova 2024.1: 6 options, 5 errors, 0 warnings$/);
});

test("Secrets may stand there unless they must not, and are never shown", async () => {
  for (const args of [[nova], [nova, "--no-secrets"], [nova, "--json"], [nova, "--no-secrets", "--json"]])
    assert.doesNotMatch((await check(...args)).out, /hidden/);
  assert.doesNotMatch((await check(nova)).out, /transport_url/);
  assert.match(
    (await check(nova, "--no-secrets")).out,
    /nova.conf:4: error: \[DEFAULT\] transport_url: is a secret/,
  );
});

test("What is named as unchecked is left alone", async () => {
  const { out } = await check(nova, "--unchecked", "DEFAULT.debug", "--unchecked", "Libvrt.password");
  assert.doesNotMatch(out, /debug|libvrt/);
  await assert.rejects(check(nova, "--unchecked", "debug"), /--unchecked DEFAULT.debug/);
});

test("A file of another name: the service says which it is, or --as", async () => {
  const path = file("90-extra.conf", "[DEFAULT]", "cpu_allocation_ratio = 16");
  await assert.rejects(check(path), UsageError);
  assert.equal((await check(path, "--service", "nova")).code, 0);
  assert.equal((await check(path, "--as", "nova.conf")).code, 0);
  const { code, out } = await check(path, "--service", "glance");
  assert.equal(code, 1);
  assert.match(out, /90-extra.conf:2: error: glance-api.conf \[DEFAULT\] cpu_allocation_ratio/);
});

test("A misspelt name that is still read, though replaced, is offered; a file's name may be in capitals", async () => {
  const { code, out } = await check(file("NOVA.CONF", "[DEFAULT]", "osapi_max_limt = 500"));
  assert.equal(code, 1);
  assert.match(out, /NOVA.CONF:2: error: .*osapi_max_limt: .*did you mean "osapi_max_limit"/);
});

test("Values of openstack-helm: each part of conf that is a configuration file, as helm renders it", async () => {
  const values = file(
    "values.yaml",
    "conf:",
    "  logging: { loggers: { keys: [root] } }",
    "  paste: { 'app:x': { y: z } }",
    "  neutron:",
    "    DEFAULT: { debug: 'True', service_plugins: [router, qos], bind_port: ninety, nothing: null }",
    "    agent: no group",
    "  plugins:",
    "    ml2_conf: { ml2: { type_driver: vxlan } }",
  );
  const { code, out } = await check(values);
  assert.equal(code, 1);
  assert.match(out, /conf.neutron: error: neutron.conf \[DEFAULT\] bind_port = "ninety": must be a port/);
  assert.match(
    out,
    /conf.plugins.ml2_conf: error: ml2_conf.ini \[ml2\] type_driver: .*did you mean "type_drivers"/,
  );
  assert.match(out, /conf.neutron: warning: .*conf.neutron.agent is neither/);
  assert.match(out, /neutron 2024.1: 4 options, 2 errors, 1 warnings$/);
});

test("The same for programs", async () => {
  const { findings, errors } = JSON.parse((await check(nova, "--json")).out);
  assert.equal(errors, 5);
  assert.deepEqual(findings[1], {
    severity: "error",
    service: "nova",
    file: "nova.conf",
    group: "DEFAULT",
    option: "debug",
    value: '"maybe"',
    message: "must be true or false",
    source: nova,
    line: 2,
  });
});

test("Values that set no options of a file fail, and say what was not looked at", async () => {
  const uwsgi = file("uwsgi.yaml", "conf: { heat_api_uwsgi: { uwsgi: { processes: 2 } } }");
  const { code, out } = await check(uwsgi);
  assert.equal(code, 1);
  assert.match(
    out,
    /skipped, because .*: conf\.heat_api_uwsgi\nheat 2024\.1: 0 options, 1 errors, 0 warnings$/,
  );
  const horizon = file(
    "dashboard.yaml",
    "conf: { horizon: { branding: { logo: x }, local_settings: { config: { session_timeout: soon } } } }",
  );
  const dashboard = await check(horizon);
  assert.match(dashboard.out, /SESSION_TIMEOUT = "soon": must be an integer/);
  assert.match(
    dashboard.out,
    /skipped, because .*: conf\.horizon\.branding\nhorizon 2024\.1: 1 options, 1 errors/,
  );
  for (const [path, ...args] of [[file("empty.yaml")], [file("pods.yaml", "pod: {}"), "--service", "nova"]])
    assert.match(
      (await check(path!, ...args)).out,
      /error: nothing in it was checked.*\n.*no options found; conf: is neither.*\n.*0 options, 1 errors/,
    );
});

test("The sections of values tell whose they are", async () => {
  const owners: [service: string, conf: string][] = [
    ["neutron", "l3_agent: { DEFAULT: { debug: true } }"],
    ["neutron", "plugins: { ml2_conf: { ml2: { type_drivers: vlan } } }"],
    ["cinder", "backends: { rbd1: { rbd_pool: disks } }"],
    ["masakari", "masakarimonitors: { DEFAULT: { debug: true } }"],
    ["nova", "nova_ironic: { DEFAULT: { debug: true } }"],
    ["octavia", "octavia_api_uwsgi: {}"],
  ];
  for (const [service, conf] of owners)
    assert.match(
      (await check(file("whose.yaml", `conf: { ${conf} }`))).out,
      new RegExp(`^${service} 202`, "m"),
    );
  await assert.rejects(check(file("whose.yaml", "conf: { policy: {} }")), /cannot tell which service/);
  await assert.rejects(
    check(file("whose.yaml", "conf: { nova: {} }"), "--service", "glance"),
    /values for nova, not for glance/,
  );
});

test("A list of backends may be the chart's, or in another file of values", async () => {
  const values = file(
    "backends.yaml",
    "conf: { backends: { rbd1: { rbd_pool: disks }, fast: { rbd_pol: disks } } }",
  );
  const { out } = await check(values);
  assert.match(out, /\[fast\] rbd_pol: this group has no such option, did you mean "rbd_pool"/);
  assert.match(
    out,
    /warning: cinder\.conf \[fast\]: takes effect only if \[DEFAULT\] enabled_backends lists it/,
  );
  assert.match(out, /1 errors, 1 warnings$/);
});

test("What helm would write otherwise is wrong, unless it means the same", async () => {
  const values = file(
    "plain.yaml",
    "conf:",
    "  glance:",
    "    DEFAULT: { debug: yes, image_size_cap: 1099511627776, user_storage_quota: '1000000' }",
    "    glance_store: { cinder_store_password: 12345678, filesystem_store_file_perm: 0640 }",
    "    cors: { allowed_origin: [no, a] }",
  );
  const { out } = await check(values);
  assert.match(out, /image_size_cap = "1099511627776": becomes "1\.099511627776e\+12" .*; quote the value/);
  assert.match(out, /cinder_store_password: becomes a different string/);
  assert.match(out, /filesystem_store_file_perm = "0640": becomes "416"/);
  assert.match(out, /allowed_origin = "no,a": becomes "false,a"/);
  assert.match(out, /6 options, 4 errors, 0 warnings$/);
  assert.doesNotMatch(out, /debug|12345678/);
});

test("Values are found wherever tools have them", async () => {
  const conf = "conf: { heat: { DEFAULT: { debg: true } } }";
  const wrappers: [place: string, ...lines: string[]][] = [
    ["spec.values.conf", "kind: HelmRelease", `spec: { values: { ${conf} } }`],
    ["data.values.conf", "schema: armada/Chart/v1", `data: { chart_name: heat, values: { ${conf} } }`],
    ["spec.releases[1].values.conf", `spec: { releases: [{ values: {} }, { values: { ${conf} } }] }`],
    ["heat_helm_values.conf", `heat_helm_values: { ${conf} }`],
    ["spec.source.helm.valuesObject.conf", `spec: { source: { helm: { valuesObject: { ${conf} } } } }`],
    ["spec.source.helm.values.conf", "spec: { source: { helm: { values: |-", `  ${conf}`],
    ["spec.valuesContent.conf", "kind: HelmChart", "spec:", "  valuesContent: |", `    ${conf}`],
    ["releases[0].values[0].conf", `releases: [{ values: [{ ${conf} }] }]`],
    ["heat.conf", `heat: { ${conf} }`],
    ["spec.values.conf", "kind: HelmRepository", "---", `spec: { values: { ${conf} } }`],
  ];
  for (const [place, ...lines] of wrappers) {
    if (lines[0]!.endsWith("|-")) lines.splice(0, 1, "spec:", "  source:", "    helm:", "      values: |-");
    const text = lines.map((line, index) => (lines[index - 1]?.endsWith("|-") ? `        ${line}` : line));
    const { code, out } = await check(file("wrapped.yaml", ...text));
    assert.equal(code, 1, place);
    assert.ok(
      out.includes(` ${place}.heat: error: heat.conf [DEFAULT] debg: this group has no such option`),
      out,
    );
  }
});

test("A stack file is checked as the preview does", async () => {
  const stack = file(
    "Pulumi.trial.yaml",
    "config:",
    "  genestack:footprint: small",
    "  genestack:retainData: true",
    "  genestack:cinder:",
    "    backends: { fast: { type: nfs, shares: ['a:/b'] } }",
    "    config: { cinder.conf: { DEFAULT: { debug: perhaps }, fast: { nfs_mount_attempts: 5 } } }",
    "  genestack:nova: { replicas: many }",
    "  genestack:aodh: {}",
  );
  const { code, out } = await check(stack);
  assert.equal(code, 1);
  assert.match(out, /genestack:footprint: is "small", must be one of base, aio/);
  assert.match(
    out,
    /genestack:cinder\.config: cinder\.conf \[DEFAULT\] debug = "perhaps": must be true or false/,
  );
  assert.match(out, /genestack:nova\.replicas: is "many"/);
  assert.match(out, /genestack:aodh: unknown key/);
  assert.match(out, /cinder 2024\.1, nova 2024\.1: 2 options, 4 errors, 0 warnings$/);
});

test("A stack file's options are checked against genestack:release", async () => {
  const nova =
    "  genestack:nova: { config: { nova.conf: { quota: { unified_limits_resource_strategy: ignore } } } }";
  assert.equal((await check(file("Pulumi.trial.yaml", "config:", nova))).code, 1);
  const { code, out } = await check(
    file("Pulumi.trial.yaml", "config:", "  genestack:release: 2025.1", nova),
  );
  assert.equal(code, 0, out);
  assert.match(out, /nova 2025\.1/);
});

test("What only Pulumi can read of a stack file is not checked", async () => {
  const stack = file(
    "Pulumi.trial.yaml",
    "config:",
    "  genestack:region: { secure: v1:abc }",
    "  genestack:imageRegistryLogin: { username: puller, password: { secure: v1:abc } }",
    "  genestack:footprint: small",
  );
  const { out } = await check(stack);
  assert.match(out, /genestack:footprint/);
  assert.doesNotMatch(out, /region|imageRegistryLogin/);
});

test("Files as editors, shells and people save them", async () => {
  const lines = ["conf:", "  nova:", "    DEFAULT:", "      cpu_allocation_ratio: 4\t", ""];
  const text = lines.join("\r\n");
  const files: [name: string, content: string | Buffer][] = [
    ["NOVA.YAML", text],
    ["nova.yml", `\uFEFF${text}`],
    ["nova.yaml", Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["nova.yaml", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ];
  for (const [name, content] of files) {
    const path = file(name);
    writeFileSync(path, content);
    assert.equal((await check(path)).out, "nova 2024.1: 1 options, 0 errors, 0 warnings", name);
  }
});

test("What helm takes is a warning, what it does not take an error in the user's terms", async () => {
  const twice = file("twice.yaml", "conf:", "  nova:", "    DEFAULT:", "      debug: 5", "      debug: true");
  assert.match(
    (await check(twice)).out,
    /twice\.yaml:5: warning: duplicate key debug;.*\nnova 2024\.1: 1 options, 0 errors, 1 warnings$/,
  );
  const two = file(
    "two.yaml",
    "conf: { nova: { DEFAULT: { debug: true } } }",
    "---",
    "conf: { nova: { x: {} } }",
  );
  assert.match((await check(two)).out, /two\.yaml:3: warning: Helm ignores this document/);
  await assert.rejects(
    check(file("tabs.yaml", "conf:", "\tnova: {}")),
    /line 2: Tabs.*\n.*indent with spaces/,
  );
  await assert.rejects(
    check(file("raw.yaml", "conf: {{ conf }}")),
    /is a template: line 1 contains {{ conf }}/,
  );
  const quoted = file("quoted.yaml", "conf: { nova: { DEFAULT: { debug: '{{ debug }}' } } }");
  assert.match((await check(quoted)).out, /\[DEFAULT\] debug: contains the template {{ debug }}/);
});
