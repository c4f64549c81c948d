import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { nova, type NovaArgs } from "../../../components/openstack/nova";
import type { Compute, ComputeGroup } from "../../../components/openstack/nova/compute";
import { serviceValues } from "../../../components/service/service-values";
import type { PodValues } from "../../../components/service/values";
import { around } from "./around";

const fake: Compute = { driver: "fake" };
const kvm: Compute = { driver: "libvirt", image: "libvirt:1" };
const exposed = { novncproxy: { publicUrl: "https://novnc.cloud.example.org" } };

const valuesOf = (over: Partial<NovaArgs> = {}, further: Parameters<typeof around>[0] = {}) => {
  const given = {
    compute: fake,
    neutron: { metadataSecret: "neutron-metadata" },
    namespace: "openstack",
    region: "RegionOne",
    replicas: { min: 2, max: 10 },
  };
  const keystone = around().keystone!;
  return serviceValues(
    nova({ ...given, keystone, exposed, workers: 2, ...over }),
    around({ exposed, ...further }),
  );
};
const { workloads, jobs, cronJobs, files, egress } = valuesOf();
const conf = files["nova.conf"]!;

const variables = ({ env = [] }: PodValues) => env.map(({ name }) => name);
const filesOf = ({ volumes = {} }: PodValues) => volumes.config?.files;

test("the APIs read the image's paste pipeline, and are one service each in Nova's list", () => {
  for (const name of ["api", "metadata"]) {
    const { env = [] } = workloads[name]!;
    const value = (wanted: string) => env.find(({ name }) => name === wanted);
    assert.deepEqual(value("OS_NOVA_CONFIG_FILES"), {
      name: "OS_NOVA_CONFIG_FILES",
      value: "/var/lib/openstack/etc/nova/api-paste.ini;/etc/nova/nova.conf;/etc/nova/nova-api.conf",
    });
    assert.deepEqual(value("OS_DEFAULT__HOST"), { name: "OS_DEFAULT__HOST", value: `nova-${name}` });
    // Green threads have no time between requests, so RabbitMQ would end idle connections.
    const heartbeat = "OS_OSLO_MESSAGING_RABBIT__HEARTBEAT_IN_PTHREAD";
    assert.deepEqual(value(heartbeat), { name: heartbeat, value: "true" });
    assert.equal(workloads[name]!.health, "/");
  }
});

test("what takes its work from the queue keeps its names and its number, and has 60 s and more to end", () => {
  for (const name of ["conductor", "scheduler"]) {
    const { kind, replicas, gracePeriod } = workloads[name]!;
    assert.deepEqual([kind, replicas], ["StatefulSet", 2], name);
    assert.ok(gracePeriod! > 60, name);
  }
  for (const name of ["api", "metadata", "novncproxy"])
    assert.deepEqual(workloads[name]!.replicas, { min: 2, max: 10 }, name);
});

test("the conductor is updated before all others, and the API last", () => {
  const isBefore = (part: string, other: string): boolean =>
    (workloads[other]!.dependsOn ?? []).some(
      (one) =>
        one.endsWith(`/${part}`) || (workloads[one.split("/")[1]!] && isBefore(part, one.split("/")[1]!)),
    );
  for (const name of Object.keys(workloads))
    if (name !== "conductor") assert.ok(isBefore("conductor", name), name);
  assert.ok(isBefore("scheduler", "api"));
  for (const name of Object.keys(workloads)) assert.ok(!isBefore("api", name), name);
});

test("databases, cells and then their tables are made one after the other, before anything runs", () => {
  assert.deepEqual(jobs!["cells"]!.dependsOn, ["Job/api-db-sync"]);
  assert.deepEqual(jobs!["db-sync"]!.dependsOn, ["Job/cells"]);
  for (const [name, { dependsOn = [] }] of Object.entries(workloads))
    assert.ok(dependsOn.includes("Job/db-sync"), name);
});

test("From 2026.1, only nova-compute pauses before it exits, unless the stack sets the pause", () => {
  const unpaused = (args) =>
    Object.entries(valuesOf(args).workloads)
      .filter(([, { env }]) => env?.some(({ name }) => name === "OS_DEFAULT__MANAGER_SHUTDOWN_TIMEOUT"))
      .map(([name]) => name);
  assert.deepEqual(unpaused({ release: "2026.1" }), ["conductor", "scheduler"]);
  assert.deepEqual(unpaused({ release: "2025.2" }), []);
  const config = { "nova.conf": { DEFAULT: { manager_shutdown_timeout: 30 } } };
  assert.deepEqual(unpaused({ release: "2026.1", config }), []);
});

test("rows are migrated and hosts discovered when no older program runs any more", () => {
  for (const name of ["online-migrations", "discover-hosts", "flavors"])
    for (const running of ["DaemonSet/compute", "Deployment/api", "StatefulSet/conductor"])
      assert.ok(jobs![name]!.dependsOn!.includes(running), `${name} after ${running}`);
});

test("the first scheduler alone looks for new hosts", () => {
  const [shell, option, script] = workloads.scheduler!.command;
  const intervalOn = (host: string) => {
    const text = script!.replace("$(hostname)", host);
    const variable = "OS_SCHEDULER__DISCOVER_HOSTS_IN_CELLS_INTERVAL";
    const program = ["sh", "-c", `echo "\${${variable}-as configured}"`];
    return execFileSync(shell!, [option!, text, "sh", ...program], { encoding: "utf8" }).trim();
  };
  assert.equal(intervalOn("nova-scheduler-0"), "as configured");
  assert.equal(intervalOn("nova-scheduler-1"), "-1");
});

test("services whose pods there are stay in Nova's list", () => {
  const { command } = cronJobs!["service-clean"]!;
  assert.deepEqual(command.slice(-4), [
    ...["nova-conductor-0", "nova-conductor-1"],
    ...["nova-scheduler-0", "nova-scheduler-1"],
  ]);
});

test("an archive that moved something has not failed", () => {
  const { command } = cronJobs!.archive!;
  assert.match(
    command.join(" "),
    /^\/bin\/sh -c "\$@" --before .* \|\| \[ \$\? -eq 1 \] archive .*nova-manage db archive_deleted_rows/,
  );
});

test("what is on the nodes knows no database, and nobody else's secrets", () => {
  for (const compute of [fake, kvm]) {
    const pod = valuesOf({ compute }).workloads.compute!;
    assert.equal(pod.kind, "DaemonSet");
    for (const name of variables(pod)) assert.doesNotMatch(name, /DATABASE|METADATA/);
    assert.doesNotMatch(conf, /^connection *=/m);
  }
  assert.deepEqual(variables(valuesOf({ compute: kvm }).workloads.libvirt!), ["NODE_NAME", "NODE_IP"]);
});

test("only the metadata API knows Neutron's secret, and asks for it", () => {
  for (const [name, pod] of Object.entries({ ...workloads, ...jobs }))
    assert.equal(
      variables(pod).includes("OS_NEUTRON__METADATA_PROXY_SHARED_SECRET"),
      name === "metadata",
      name,
    );
  assert.match(conf, /^\[neutron\]\n(.+\n)*service_metadata_proxy = true$/m);
});

test("the console proxy knows the cell's database only", () => {
  const names = variables(workloads.novncproxy!);
  assert.ok(names.includes("OS_DATABASE__CONNECTION"));
  assert.ok(!names.includes("OS_API_DATABASE__CONNECTION"));
});

test("the database of cell0 is nobody's option: its mapping says where it is", () => {
  const all = Object.values({ ...workloads, ...jobs, ...cronJobs });
  assert.ok(!JSON.stringify(all).includes("nova_cell0"));
});

test("a host is called as its node is, and consoles listen on the node's own address", () => {
  for (const compute of [fake, kvm]) {
    const { env } = valuesOf({ compute }).workloads.compute!;
    assert.ok(
      env!.some((one) => "field" in one && one.name === "OS_DEFAULT__HOST" && one.field === "spec.nodeName"),
    );
    assert.ok(
      env!.some((one) => "field" in one && one.name === "OS_DEFAULT__MY_IP" && one.field === "status.hostIP"),
    );
  }
  assert.match(conf, /^server_listen = \$my_ip$/m);
  assert.match(conf, /^server_proxyclient_address = \$my_ip$/m);
});

test("the fake driver needs nothing of the node, and finds the identity that it expects", () => {
  const { host, privileges, init, volumes, nodes } = workloads.compute!;
  assert.deepEqual([host, privileges], [undefined, undefined]);
  assert.match(
    init!.identity!.command.join(" "),
    /uuid5\(uuid.NAMESPACE_DNS, os.environ\['OS_DEFAULT__HOST'\]\).*compute_id/,
  );
  for (const volume of Object.values(volumes!)) assert.equal(volume.host, undefined);
  assert.deepEqual(nodes, { labels: {}, without: [] });
  assert.equal(workloads.libvirt, undefined);
});

test("with libvirt the node keeps its identity and the servers' disks", () => {
  const { compute, libvirt } = valuesOf({ compute: kvm }).workloads;
  // Made once libvirt runs, and from the name: who takes the place of a lost node is the same to Nova.
  const steps = Object.keys(compute!.init!).sort();
  assert.deepEqual(steps, ["libvirt", "node-identity"]);
  assert.match(compute!.init!["node-identity"]!.command.join(" "), /file\.exists\(\) or /);
  for (const { host, privileges, volumes, nodes } of [compute!, libvirt!]) {
    assert.ok(host!.network && host!.pid);
    assert.equal(privileges!.privileged, true);
    assert.equal(volumes!.state!.host, "/var/lib/nova");
    assert.equal(volumes!.state!.propagation, "Bidirectional");
    assert.deepEqual(nodes!.labels, { "openstack-compute-node": "enabled" });
  }
  assert.equal(compute!.maxUnavailable, "20%");
  assert.ok(compute!.dependsOn!.includes("DaemonSet/libvirt"));
});

test("libvirt is never restarted by an update, and refuses a node that cannot run servers", () => {
  const { strategy, init, image } = valuesOf({ compute: kvm }).workloads.libvirt!;
  assert.deepEqual([strategy, image], ["OnDelete", "libvirt:1"]);
  assert.equal(init!.check!.command.at(-1), "kvm");
  const qemu = valuesOf({ compute: { ...kvm, virtType: "qemu" } });
  assert.equal(qemu.workloads.libvirt!.init!.check!.command.at(-1), "qemu");
  assert.match(qemu.files["nova-compute.conf"]!, /^virt_type = qemu$/m);
});

test("keys of Ceph are libvirt's alone, each under the UUID by which volumes ask for it", () => {
  const uuid = "457eb676-33da-42ec-9a8c-9293d545c337";
  const { workloads, jobs } = valuesOf({ compute: { ...kvm, cephKeys: { [uuid]: "ceph-cinder" } } });
  for (const [name, { volumes = {} }] of Object.entries({ ...workloads, ...jobs })) {
    const keys = Object.values(volumes).filter(({ secret }) => secret === "ceph-cinder");
    const expected = name === "libvirt" ? [{ path: `/ceph-keys/${uuid}`, secret: "ceph-cinder" }] : [];
    assert.deepEqual(keys, expected, name);
  }
});

test("nova-compute waits for libvirt's socket, for after a start of the node pods come in any order", () => {
  const { init } = valuesOf({ compute: kvm }).workloads.compute!;
  assert.match(init!.libvirt!.command.at(-1)!, /until \[ -S \/run\/libvirt\/libvirt-sock \]/);
});

test("consoles have the ports to which the proxy may connect, and they are not the Kubernetes API's", () => {
  const program = valuesOf({ compute: kvm }).files["libvirt.sh"]!;
  const [first, last] = ["min", "max"].map((end) =>
    Number(new RegExp(`^remote_display_port_${end} = (.*)$`, "m").exec(program)![1]),
  );
  assert.ok(egress!.some(({ port, endPort }) => port === first && endPort === last));
  assert.ok(last! < 6443);
});

test("libvirt listens to its own node, and to others where servers can move", () => {
  const { files, workloads, jobs } = valuesOf({ compute: kvm });
  assert.doesNotMatch(files["libvirt.sh"]!, /listen_tcp|auth_tls|tls_no/);
  assert.match(files["libvirt.sh"]!, /if \[ -d \/node-certificates \]; then set -- --listen; fi/);
  assert.equal(workloads.libvirt!.volumes!.certificates!.secret, "nova-node-certificates");
  assert.match(files["nova-compute.conf"]!, /^live_migration_scheme = tls$/m);
  assert.ok(jobs!["node-certificates"]);

  const bound = valuesOf({ compute: { ...kvm, fileBackends: ["files"] } });
  assert.equal(bound.workloads.libvirt!.volumes!.certificates, undefined);
  assert.equal(bound.workloads.compute!.sidecars, undefined);
  assert.deepEqual(bound.workloads.libvirt!.volumes!.vencrypt!.keys, ["vnc.key", "vnc.crt", "vnc-ca.crt"]);
  assert.doesNotMatch(bound.files["nova-compute.conf"]!, /live_migration/);
});

test("what other nodes may do with servers' files runs beside nova-compute, and sees nothing else of the node", () => {
  const { files } = valuesOf({ compute: kvm }).workloads.compute!.sidecars!;
  const seen = Object.values(files!.volumes!).flatMap(({ host }) => host ?? []);
  assert.deepEqual(seen, ["/var/lib/nova/instances"]);
});

const groups: Record<string, ComputeGroup> = {
  pinned: {
    label: { processors: "pinned" },
    config: { "nova.conf": { compute: { cpu_dedicated_set: "2-15" } } },
  },
  gpu: { label: { devices: "gpu" } },
};

test("a node of a group has the nova-compute of that group, and no other", () => {
  const {
    compute,
    "compute-pinned": pinned,
    "compute-gpu": gpu,
  } = valuesOf({ computeGroups: groups }).workloads;
  assert.deepEqual(compute!.nodes!.without, [{ processors: "pinned" }, { devices: "gpu" }]);
  assert.deepEqual(pinned!.nodes, { labels: { processors: "pinned" }, without: [] });
  assert.deepEqual(gpu!.nodes, { labels: { devices: "gpu" }, without: [{ processors: "pinned" }] });
});

test("a group's options are read after the others, by the group's pods and by nobody else", () => {
  const { workloads, jobs, files } = valuesOf({ computeGroups: groups });
  assert.match(files["nova-compute-pinned.conf"]!, /^\[compute\]\ncpu_dedicated_set = 2-15$/m);
  assert.deepEqual(workloads["compute-pinned"]!.command.slice(1), [
    "--config-file=/etc/nova/nova.conf",
    "--config-file=/etc/nova/nova-compute.conf",
    "--config-file=/etc/nova/nova-compute-pinned.conf",
  ]);
  const further: Record<string, string[]> = {
    api: ["nova-api.conf"],
    metadata: ["nova-api.conf"],
    scheduler: ["nova-scheduler.conf"],
    compute: ["nova-compute.conf"],
    "compute-pinned": ["nova-compute.conf", "nova-compute-pinned.conf"],
    "compute-gpu": ["nova-compute.conf", "nova-compute-gpu.conf"],
  };
  for (const [name, pod] of Object.entries({ ...workloads, ...jobs }))
    if (name !== "register") assert.deepEqual(filesOf(pod), ["nova.conf", ...(further[name] ?? [])], name);
});

test("options of the scheduler alone are in the file that it finds by its name; those of others too are not", () => {
  const nova = {
    scheduler: { max_attempts: 5, limit_tenants_to_placement_aggregate: true },
    filter_scheduler: { host_subset_size: 3, track_instance_changes: false },
  };
  const all = valuesOf({}, { config: { "nova.conf": nova } }).files;
  const scheduler = all["nova-scheduler.conf"]!;
  assert.match(scheduler, /^\[scheduler\]\nworkers = 2\n/m);
  assert.match(scheduler, /^limit_tenants_to_placement_aggregate = true$/m);
  assert.match(scheduler, /^\[filter_scheduler\]\nenabled_filters = .*\nhost_subset_size = 3$/m);
  assert.match(all["nova.conf"]!, /^\[scheduler\]\nmax_attempts = 5$/m);
  assert.match(all["nova.conf"]!, /^\[filter_scheduler\]\ntrack_instance_changes = false$/m);
  assert.doesNotMatch(all["nova.conf"]!, /host_subset_size|discover_hosts/);
  assert.match(scheduler, /^discover_hosts_in_cells_interval = 60$/m);
});

test("other filters are the scheduler's alone, unless servers can no longer be kept together or apart", () => {
  const confWith = (...filters: string[]) => {
    const config = { "nova.conf": { filter_scheduler: { enabled_filters: filters } } };
    return valuesOf({}, { config }).files;
  };
  const affinity = ["ServerGroupAffinityFilter", "ServerGroupAntiAffinityFilter"];
  const kept = confWith("ComputeFilter", ...affinity);
  assert.match(kept["nova-scheduler.conf"]!, /^enabled_filters = ComputeFilter,/m);
  assert.doesNotMatch(kept["nova.conf"]!, /enabled_filters/);
  assert.match(confWith("ComputeFilter")["nova.conf"]!, /^enabled_filters = ComputeFilter$/m);
});

test("the console's page is the one that noVNC has, at the proxy's own address", () => {
  assert.match(conf, /^novncproxy_base_url = https:\/\/novnc\.cloud\.example\.org\/vnc_lite\.html$/m);
  assert.equal(workloads.novncproxy!.health, "/vnc_lite.html");
  const none = valuesOf({ console: "none" });
  assert.equal(none.workloads.novncproxy, undefined);
  assert.ok(!none.egress!.some(({ endPort }) => endPort));
  assert.match(none.files["nova.conf"]!, /^\[vnc\]\nenabled = false$/m);
});

test("compute nodes get the policies only with one for what nova-compute decides: who may use external networks", () => {
  const having = (rule: string) =>
    Object.entries(valuesOf({}, { policies: { [rule]: "role:member" } }).workloads)
      .filter(([, pod]) => filesOf(pod)?.includes("policy.yaml"))
      .map(([name]) => name);
  assert.deepEqual(having("os_compute_api:os-flavor-manage:create"), ["api"]);
  assert.deepEqual(having("network:attach_external_network"), ["api", "compute"]);
});

test("limits that Keystone keeps are asked for where an operator chooses the driver for them", () => {
  const quota = { driver: "nova.quota.UnifiedLimitsDriver" as const };
  assert.match(valuesOf({ config: { "nova.conf": { quota } } }).files["nova.conf"]!, /^\[oslo_limit\]$/m);
  assert.doesNotMatch(conf, /oslo_limit/);
});

test("QEMU requires the stack's console certificate only if the proxy presents it", () => {
  const cases: [object, boolean][] = [
    [{}, true],
    [{ auth_schemes: ["vencrypt"] }, true],
    [{ auth_schemes: ["none"] }, false],
    [{ auth_schemes: ["vencrypt"], vencrypt_client_cert: "/own.crt" }, false],
  ];
  for (const [vnc, expected] of cases) {
    const { libvirt, novncproxy }: typeof workloads = valuesOf({
      compute: kvm,
      config: { "nova.conf": { vnc } },
    }).workloads;
    assert.equal("vencrypt" in libvirt!.volumes!, expected);
    assert.equal(variables(novncproxy!).includes("OS_VNC__VENCRYPT_CLIENT_KEY"), expected);
  }
});

test("The console proxy keeps the configured log levels, and still logs no tokens", () => {
  const config = { "nova.conf": { DEFAULT: { default_log_levels: ["nova=DEBUG"] } } };
  const { env } = valuesOf({ config }).workloads.novncproxy;
  assert.equal(
    env.find(({ name }) => name === "OS_DEFAULT__DEFAULT_LOG_LEVELS").value,
    "nova.console.websocketproxy=WARN,nova=DEBUG",
  );
});

test("The console proxy keeps log levels that refer to another option", () => {
  const config = { "nova.conf": { DEFAULT: { default_log_levels: "$levels" } } };
  const { env } = valuesOf({ config }).workloads.novncproxy;
  assert.match(env.find(({ name }) => name === "OS_DEFAULT__DEFAULT_LOG_LEVELS").value, /=WARN,\$levels$/);
});
