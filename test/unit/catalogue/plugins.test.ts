import assert from "node:assert/strict";
import { test } from "node:test";
import { checkConfiguration, checkRendered, findingText } from "../../../releases/catalogue/check";

function said(service: string, groups: Record<string, Record<string, unknown>>, release = "2026.1") {
  const config = { [`${service}.conf`]: groups };
  return checkConfiguration({ service, release, config }).map(
    ({ severity, message }) => `${severity}: ${message}`,
  );
}

const filters = (options: Record<string, unknown>) => said("nova", { filter_scheduler: options });

test("a filter that the release lacks is refused", () => {
  assert.deepEqual(filters({ enabled_filters: ["ComputeFilter", "NUMATopologyFilter"] }), []);
  assert.match(
    filters({ enabled_filters: ["AvailabilityZoneFilter", "ComputeFilter"] }).join(),
    /^error: the packages of 2026.1 lack AvailabilityZoneFilter/,
  );
  assert.match(
    filters({ weight_classes: ["nova.scheduler.weights.ram.RamWeigher"] }).join(),
    /did you mean .*RAMWeigher/,
  );
});

test("a class of another package is accepted with a warning, and its filter may be enabled", () => {
  assert.deepEqual(
    filters({ available_filters: ["site.filters.RackFilter"], enabled_filters: ["RackFilter"] }),
    ["warning: starts only if your image has site.filters.RackFilter"],
  );
});

test("entry points are checked in lists, dicts, single values and the options of libraries", () => {
  const plugins = (...names: string[]) => said("neutron", { DEFAULT: { service_plugins: names } });
  assert.deepEqual(plugins("ovn-router", "neutron.services.qos.qos_plugin.QoSPlugin"), []);
  assert.match(
    plugins("qos", "ovn-vpnaas", "firewall_v2").join(),
    /^error: .* lack ovn-vpnaas.*, firewall_v2/,
  );
  assert.match(
    said("octavia", { api_settings: { enabled_provider_drivers: { f5: "F5" } } }).join(),
    /lack f5/,
  );
  assert.match(said("keystone", { token: { provider: "uuid" } }).join(), /lack uuid/);
  assert.match(
    said("heat", { oslo_messaging_notifications: { driver: ["message"] } }).join(),
    /lack message/,
  );
});

test("a plugin of other releases is named with them", () => {
  const config = { "ml2_conf.ini": { ml2: { mechanism_drivers: ["linuxbridge"] } } };
  const findings = (release: string) => checkConfiguration({ service: "neutron", release, config });
  assert.deepEqual(findings("2024.1"), []);
  assert.match(findings("2026.1")[0]!.message, /linuxbridge \(only in 2024.1-2024.2\)/);
});

test("a backend's driver is checked in the rendered file", () => {
  const findings = (driver: string) =>
    checkRendered({
      service: "cinder",
      release: "2026.1",
      environment: [],
      texts: { "cinder.conf": `[DEFAULT]\nenabled_backends = san\n[san]\nvolume_driver = ${driver}\n` },
    }).map(findingText);
  assert.deepEqual(findings("cinder.volume.drivers.netapp.common.NetAppDriver"), []);
  assert.match(findings("cinder.volume.drivers.netapp.NetAppDriver").join(), /\[san\] volume_driver .* lack/);
});
