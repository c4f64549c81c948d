import assert from "node:assert/strict";
import { test } from "node:test";
import { catalogue } from "../../../releases/catalogue/catalogue";
import { checkSections, fileCheck, typeIn } from "../../../releases/catalogue/check-file";
import { findingText } from "../../../releases/catalogue/finding";
import { parseIni } from "../../../releases/catalogue/ini";
import { textSections } from "../../../releases/catalogue/section";

function has(service: string, release: string, file: string, group: string, option: string): boolean {
  const known = catalogue.service(service)!;
  return typeIn(fileCheck(known, release, known.file(file, release)!, []), group, option) !== undefined;
}

test("Programs of Neutron read several files: what one of them holds may stand in neutron.conf", () => {
  assert.ok(has("neutron", "2024.1", "neutron.conf", "ovn", "ovn_nb_connection"));
  assert.ok(has("neutron", "2024.1", "neutron.conf", "metadata_rate_limiting", "rate_limit_enabled"));
  assert.ok(has("neutron", "2024.1", "ml2_conf.ini", "AGENT", "tunnel_types"));
  assert.ok(has("neutron", "2024.1", "neutron_ovn_metadata_agent.ini", "ovn", "ovn_sb_connection"));
  assert.ok(has("neutron", "2026.1", "sriov_agent.ini", "securitygroup", "firewall_driver"));
  assert.ok(!has("neutron", "2024.1", "l3_agent.ini", "ovn", "ovn_nb_connection"));
});

test("What Cinder and Nova may do as root has options of their own, part by part", () => {
  for (const group of ["nova_sys_admin", "privsep_osbrick", "vif_plug_ovs_privileged"])
    for (const release of ["2024.1", "2026.1"])
      assert.ok(has("nova", release, "nova.conf", group, "helper_command"), group);
  for (const group of ["cinder_sys_admin", "privsep_osbrick"])
    assert.ok(has("cinder", "2024.1", "cinder.conf", group, "capabilities"), group);
  assert.ok(!has("nova", "2024.1", "nova.conf", "nova_sys_admin", "debug"));
});

test("Options of a group of compute nodes are those of nova.conf", () => {
  assert.ok(has("nova", "2024.1", "nova-compute-pinned.conf", "compute", "cpu_dedicated_set"));
  assert.ok(has("nova", "2024.1", "nova-compute-pinned.conf", "privsep_osbrick", "helper_command"));
  assert.ok(has("nova", "2024.1", "nova-scheduler.conf", "scheduler", "workers"));
  assert.equal(catalogue.service("nova")!.file("nova-compute.ini", "2024.1"), undefined);
});

test("What services read before they listed it", () => {
  assert.ok(has("neutron", "2024.1", "neutron.conf", "service_providers", "service_provider"));
  assert.ok(has("octavia", "2024.1", "octavia.conf", "neutron", "valid_interfaces"));
});

test("keystoneauth takes a type and a section, and Castellan has a type of its own", () => {
  for (const option of ["auth_type", "auth_section", "cafile"]) {
    assert.ok(has("cinder", "2025.1", "cinder.conf", "service_user", option), option);
    assert.ok(has("cloudkitty", "2025.1", "cloudkitty.conf", "collector_gnocchi", option), option);
    assert.ok(has("glance", "2025.1", "glance-api.conf", "oslo_limit", option), option);
  }
  assert.ok(has("ironic", "2025.1", "ironic.conf", "neutron", "auth_section"));
  assert.ok(!has("nova", "2025.1", "nova.conf", "key_manager", "auth_section"));
});

test("The queue manager of oslo.messaging takes its locks where its service says", () => {
  for (const service of ["barbican", "keystone", "masakari", "octavia"])
    assert.ok(has(service, "2025.1", `${service}.conf`, "oslo_concurrency", "lock_path"), service);
  assert.ok(!has("gnocchi", "2025.1", "gnocchi.conf", "oslo_concurrency", "lock_path"));
});

/** What is said of the text of a file. */
function said(service: string, release: string, file: string, text: string): string[] {
  const known = catalogue.service(service)!;
  const sections = textSections(parseIni(text));
  const check = fileCheck(known, release, known.file(file, release)!, sections);
  return checkSections(check, sections).map((finding) => `${finding.severity}: ${findingText(finding)}`);
}

test("Agents of Neutron read neutron.conf and their own file as one", () => {
  const text = "[agent]\nextensions = qos\nroot_helper = sudo\n[DEFAULT]\nrpc_workers = 2\n";
  for (const file of ["ovn_agent.ini", "l3_agent.ini", "openvswitch_agent.ini", "metadata_agent.ini"])
    assert.deepEqual(said("neutron", "2024.1", file, text), [], file);
  assert.match(said("neutron", "2024.1", "ovn_agent.ini", "[agent]\nextension = qos\n")[0]!, /"extensions"/);
});

test("Plugins for the import of images have groups in either of Glance's files", () => {
  const text = [
    "[image_import_opts]",
    "image_import_plugins = [image_decompression, 'inject_image_metadata']",
    "[inject_metadata_properties]",
    "ignore_user_roles = admin,reader",
    "inject = a:1,b:2",
    "[import_filtering_opts]",
    "allowed_ports = [443]",
  ].join("\n");
  for (const release of ["2024.1", "2025.1"])
    for (const file of ["glance-api.conf", "glance-image-import.conf"])
      assert.deepEqual(said("glance", release, file, text), [], `${file} ${release}`);
  assert.match(
    said("glance", "2024.1", "glance-api.conf", "[image_conversion]\noutput_format = iso\n")[0]!,
    /must be one of qcow2, raw, vmdk/,
  );
});

test("Samples of Glance name a group that it does not read", () => {
  const text = (group: string) => `[${group}]\nextra_properties = [os_]\n`;
  assert.deepEqual(said("glance", "2024.1", "glance-api.conf", text("glance_download_properties")), []);
  assert.match(
    said("glance", "2024.1", "glance-api.conf", text("glance_download_opts"))[0]!,
    /^warning: .*may already have no effect/,
  );
});

test("What libraries register by themselves is read by the services that use them", () => {
  for (const service of ["keystone", "glance", "cinder", "neutron", "nova", "heat", "barbican"])
    for (const release of ["2024.1", "2025.1"])
      assert.ok(
        has(
          service,
          release,
          `${service === "glance" ? "glance-api" : service}.conf`,
          "oslo_messaging_metrics",
          "metrics_buffer_size",
        ),
        service,
      );
  assert.ok(!has("placement", "2024.1", "placement.conf", "oslo_messaging_metrics", "metrics_enabled"));
  assert.ok(has("nova", "2025.1", "nova.conf", "ext_oauth2_auth", "introspect_endpoint"));
  assert.match(
    said("nova", "2026.1", "nova.conf", "[s3_token]\ntimeout = 5\n")[0]!,
    /exists until 2025\.2, but nova runs 2026\.1/,
  );
});

test("Headings without options set nothing, as in the samples that distributions install", () => {
  const text = "[DEFAULT]\ndebug = true\n[hyperv]\n# limit_cpu_features = false\n[no such group]\n";
  assert.deepEqual(said("nova", "2024.1", "nova.conf", text), []);
  assert.match(said("nova", "2024.1", "nova.conf", "[hyperv]\nlimit_cpu_features = false\n")[0]!, /^error/);
});

test("A comment behind a value is told from the value", () => {
  assert.match(
    said("cinder", "2024.1", "cinder.conf", "[DEFAULT]\nvolumes_dir = /srv/volumes  # on disk 2\n")[0]!,
    /^warning: .*oslo\.config reads the comment as part of the value/,
  );
  assert.match(
    said("cinder", "2024.1", "cinder.conf", "[DEFAULT]\nosapi_volume_workers = 4 ; all\n")[0]!,
    /^error: .*must be an integer.*; put the comment on its own line/,
  );
});

test("Horizon takes the name of a header where its default is False", () => {
  const known = catalogue.service("horizon")!;
  const file = known.file("local_settings.py", "2024.1")!;
  const check = fileCheck(known, "2024.1", file, []);
  assert.equal(typeIn(check, "settings", "SECURE_PROXY_ADDR_HEADER")?.type, "other");
  assert.equal(typeIn(check, "settings", "SECURE_SSL_REDIRECT")?.type, "boolean");
});

test("Files that services read beside their own hold the same options", () => {
  assert.deepEqual(said("keystone", "2024.1", "keystone.example.conf", "[ldap]\nurl = ldap://a\n"), []);
  assert.deepEqual(said("nova", "2024.1", "nova-compute.conf", "[libvirt]\nvirt_type = kvm\n"), []);
  assert.deepEqual(said("heat", "2024.1", "heat.conf", "[cors.second]\nallowed_origin = http://a\n"), []);
});
