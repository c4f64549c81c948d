import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { cinder } from "../../../components/openstack/cinder";
import { undeclaredBackends, type VolumeBackend } from "../../../components/openstack/cinder/backends";
import type { VolumeBackup } from "../../../components/openstack/cinder/backup";
import { programText } from "../../../components/service/program";
import { serviceValues } from "../../../components/service/service-values";
import { around } from "./around";

const ceph = { user: "cinder", secret: "ceph-cinder", monitors: ["10.0.0.1", "10.0.0.2"] };
const rbd: VolumeBackend = {
  ...ceph,
  type: "rbd",
  pool: "volumes",
  secretUuid: "457eb676-33da-42ec-9a8c-9293d545c337",
};
const lvm: VolumeBackend = { type: "lvm", volumeGroup: "cinder-volumes", nodes: { storage: "lvm" } };
const nfs: VolumeBackend = { type: "nfs", shares: ["10.0.0.9:/a", "10.0.0.9:/b"], mountOptions: "vers=4.1" };
const files: VolumeBackend = { type: "files", size: "1Gi" };
const netapp: VolumeBackend = {
  type: "driver",
  options: { volume_driver: "cinder.volume.drivers.netapp.common.NetAppDriver", netapp_login: "cinder" },
  secret: "netapp-login",
  secretOptions: ["netapp_password"],
};

const valuesOf = (backends: Record<string, VolumeBackend>, backup?: VolumeBackup) => {
  const keystone = { internalUrl: "http://keystone-api.openstack.svc:5000" };
  const database = { host: "database.openstack.svc", port: 3306 };
  const given = { region: "RegionOne", replicas: { min: 2, max: 10 }, database, keystone };
  return serviceValues(cinder({ ...given, backends, backup }), around());
};
const all = valuesOf({ rbd, lvm, nfs, files });
const conf = (values: typeof all) => values.files["cinder.conf"]!;
const group = (name: string, values = all) =>
  conf(values)
    .split(/^(?=\[)/m)
    .find((one) => one.startsWith(`[${name}]`))!;
const variable = ({ env }: (typeof all)["workloads"][string], name: string) =>
  env!.filter((one) => one.name === name).at(-1);

test("each backend has one pod of its own, under whose name its volumes are found again", () => {
  for (const name of ["rbd", "lvm", "nfs", "files"]) {
    const workload = all.workloads[`volume-${name}`]!;
    assert.deepEqual([workload.kind, workload.replicas], ["StatefulSet", 1]);
    assert.equal((variable(workload, "OS_DEFAULT__ENABLED_BACKENDS") as any).value, name);
    assert.match(group(name), new RegExp(`^backend_host = cinder-volume-${name}$`, "m"));
    assert.match(group(name), new RegExp(`^volume_backend_name = ${name}$`, "m"));
  }
});

test("the API is updated after everything that it calls", () => {
  assert.deepEqual(
    valuesOf({ rbd, nfs }).workloads.api!.dependsOn!.filter((name) => !name.startsWith("Job/")),
    ["StatefulSet/scheduler", "StatefulSet/volume-rbd", "StatefulSet/volume-nfs"],
  );
});

test("only what has to do with a node's disks or mounts may do more than the service's user", () => {
  const more = Object.entries(all.workloads).filter(
    ([, { privileges, host }]) =>
      Object.keys(privileges ?? {}).length > 0 || Object.keys(host ?? {}).length > 0,
  );
  assert.deepEqual(
    more.map(([name, { privileges, host }]) => [name, privileges, host]),
    [
      ["volume-lvm", { user: 0, privileged: true }, { network: true, ipc: true }],
      ["volume-nfs", { user: 0, privileged: true }, undefined],
    ],
  );
});

test("who may do no more than the service's user asks oslo.privsep for no powers, which would give up otherwise", () => {
  const asked = ({ workloads }: typeof all, name: string) =>
    variable(workloads[name]!, "OS_CINDER_SYS_ADMIN__CAPABILITIES") as { value?: string } | undefined;
  for (const name of ["volume-rbd", "volume-files"]) assert.equal(asked(all, name)?.value, "", name);
  for (const name of ["volume-lvm", "volume-nfs"]) assert.equal(asked(all, name), undefined, name);
  const posix: VolumeBackup = { type: "posix", size: "1Gi" };
  assert.equal(asked(valuesOf({ files }, posix), "backup")?.value, "");
  assert.equal(asked(valuesOf({ lvm }, posix), "backup"), undefined);
});

test("a volume group is served from its node, under the node's address and the pod's name", () => {
  const workload = all.workloads["volume-lvm"]!;
  assert.deepEqual(workload.nodes, { labels: { storage: "lvm" } });
  assert.deepEqual(variable(workload, "OS_DEFAULT__MY_IP"), {
    name: "OS_DEFAULT__MY_IP",
    field: "status.hostIP",
  });
  const host = "OS_OSLO_MESSAGING_RABBIT__HOSTNAME";
  assert.deepEqual(variable(workload, host), { name: host, field: "metadata.name" });
  assert.equal(workload.volumes!.devices!.host, "/dev");
});

test("Ceph is found by its monitors, and the keyring is mounted where it is used only", () => {
  assert.equal(
    all.files["rbd.ceph"],
    "[global]\nmon_host = 10.0.0.1,10.0.0.2\n[client.cinder]\nkeyring = /etc/ceph-rbd/keyring\n",
  );
  assert.match(group("rbd"), /^rbd_ceph_conf = \/etc\/cinder\/rbd\.ceph$/m);
  const holders = Object.entries(all.workloads).filter(([, { volumes }]) =>
    Object.values(volumes!).some(({ secret }) => secret === "ceph-cinder"),
  );
  assert.deepEqual(
    holders.map(([name, { volumes }]) => [name, volumes!["ceph-rbd"]!.path]),
    // The source of a migration attaches its target.
    ["rbd", "lvm", "nfs", "files"].map((name) => [`volume-${name}`, "/etc/ceph-rbd"]),
  );
  assert.match(group("rbd"), /^rbd_cluster_name = rbd$/m);
  assert.equal(
    all.workloads["volume-rbd"]!.init!.keyrings!.command.at(-1),
    "/etc/ceph/rbd.client.cinder.keyring",
  );
  assert.ok(all.egress!.some(({ port, endPort }) => port === 6800 && endPort! > 7300));
});

test("the pods that use Ceph raise their limit of open files", () => {
  const raising = (values: typeof all) =>
    Object.keys(values.workloads).filter(
      (name) => values.workloads[name]!.command[1] === "/programs/open-files.sh",
    );
  assert.deepEqual(raising(valuesOf({ rbd })), ["volume-rbd"]);
  assert.deepEqual(raising(valuesOf({ nfs })), []);
});

test("the shares of NFS are a file, one on each line", () => {
  assert.equal(all.files["nfs.shares"], "10.0.0.9:/a\n10.0.0.9:/b\n");
  assert.match(group("nfs"), /^nfs_shares_config = \/etc\/cinder\/nfs\.shares$/m);
  assert.match(group("nfs"), /^nfs_mount_options = vers=4\.1$/m);
});

test("volumes on NFS have snapshots, which the driver refuses with secure file operations", () => {
  for (const name of ["nfs", "files"]) {
    assert.match(group(name), /^nfs_snapshot_support = true$/m);
    assert.match(group(name), /^nas_secure_file_operations = false$/m);
  }
});

test("files lie in a claim, where the driver for NFS finds them mounted: at the MD5 sum of the share's name", () => {
  assert.equal(all.files["files.shares"], "files:/volumes\n");
  const { volumes, privileges } = all.workloads["volume-files"]!;
  const path = "/var/lib/cinder/mnt/4ecf68a3ccd4163395c06d85b38eef31";
  assert.deepEqual([volumes!["volumes-files"], privileges], [{ path, claim: "volumes-files" }, undefined]);
  assert.equal(all.claims!["volumes-files"]!.size, "1Gi");
});

test("helpers run as the pod's user, without sudo and rootwrap", () => {
  const { volumes } = all.workloads["volume-rbd"]!;
  assert.deepEqual(volumes!.helpers, { path: "/helpers", files: ["sudo"], executable: true });
  assert.match((variable(all.workloads["volume-rbd"]!, "PATH") as any).value, /^\/helpers:/);
  assert.equal(all.workloads.api!.volumes!.config!.files!.includes("sudo"), false);
  const command = ["cinder-rootwrap", "/etc/cinder/rootwrap.conf", "printf", "%s|", "a b", "c"];
  const printed = execFileSync("sh", ["-c", all.files.sudo!, "sudo", ...command], { encoding: "utf8" });
  assert.equal(printed, "a b|c|");
});

test("each backend has a volume type before Cinder runs, and the first one is the default", () => {
  const job = all.jobs!["volume-types"]!;
  assert.deepEqual(job.command.slice(1), ["/programs/volume_types.py", "rbd", "lvm", "nfs", "files"]);
  assert.deepEqual(job.dependsOn, ["Job/db-sync"]);
  assert.ok(all.workloads.api!.dependsOn!.includes("Job/volume-types"));
  assert.match(conf(all), /^default_volume_type = rbd$/m);
  assert.match(conf(all), /^enabled_backends = rbd,lvm,nfs,files$/m);
});

test("the Job for default quotas runs again for each option that it copies", () => {
  const copied = [...programText("default_quotas.py").matchAll(/^ {4}"\w+": "(\w+)",$/gm)];
  const { jobOptions } = cinder({
    region: "",
    replicas: { min: 1, max: 1 },
    database: { host: "", port: 0 },
    backends: {},
  });
  assert.deepEqual(
    jobOptions["default-quotas"],
    copied.map(([, option]) => `DEFAULT.${option}`),
  );
});

test("services whose pods there are stay in Cinder's list, by the names that they have there", () => {
  const { "service-clean": clean } = valuesOf({ rbd }, { type: "posix", size: "1Gi" }).cronJobs!;
  assert.deepEqual(clean!.command.slice(-4), [
    ...["cinder-scheduler-0", "cinder-scheduler-1"],
    ...["cinder-volume-rbd@rbd", "cinder-backup-0"],
  ]);
  assert.deepEqual(clean!.dependsOn, ["Deployment/api"]);
});

test("any driver of Cinder's is a backend, whose secrets its own pod alone has", () => {
  const values = valuesOf({ netapp }, { type: "posix", size: "1Gi" });
  assert.match(group("netapp", values), /^netapp_login = cinder$/m);
  assert.match(group("netapp", values), /^volume_backend_name = netapp$/m);
  const name = "OS_NETAPP__NETAPP_PASSWORD";
  const holders = Object.entries(values.workloads).filter(([, workload]) => variable(workload, name));
  assert.deepEqual(
    holders.map(([workload]) => workload),
    ["volume-netapp"],
  );
  assert.deepEqual(variable(values.workloads["volume-netapp"]!, name), {
    name,
    secret: "netapp-login",
    key: "netapp_password",
  });
});

test("a backend that the configuration alone enables is refused, with where it belongs", () => {
  const enabling = (enabled_backends: string | string[]) =>
    undeclaredBackends({ "cinder.conf": { DEFAULT: { enabled_backends } } }, { files });
  for (const names of [["files", "netapp"], "files, netapp"])
    assert.match(
      enabling(names)!,
      /no pod would serve netapp; .*genestack:cinder\.backends.*rbd, lvm, nfs, driver, files/,
    );
  assert.equal(enabling(["files"]), undefined);
  assert.equal(undeclaredBackends(undefined, { files }), undefined);
});

test("the pods of the API lock volumes for each other, in Cinder's database", () => {
  const name = "OS_COORDINATION__BACKEND_URL";
  const value = "mysql://cinder:$(DATABASE_PASSWORD)@database.openstack.svc:3306/cinder";
  assert.deepEqual(variable(all.workloads.api!, name), { name, value });
});

test("what copies volumes has time to finish, and is killed after oslo.service has given up", () => {
  const { workloads } = valuesOf({ rbd }, { type: "posix", size: "1Gi" });
  const seconds = (name: string) =>
    Number((variable(workloads[name]!, "OS_DEFAULT__GRACEFUL_SHUTDOWN_TIMEOUT") as any).value);
  assert.equal(seconds("backup"), 3600);
  for (const name of ["backup", "volume-rbd"]) assert.ok(workloads[name]!.gracePeriod! > seconds(name), name);
});

test("no more backups run at a time than their pod has memory for, which has 1 GiB", () => {
  const most = (backup: VolumeBackup) =>
    Number(/^backup_max_operations = (\d+)$/m.exec(conf(valuesOf({ rbd }, backup)))![1]);
  // MiB that the drivers read at a time, which are there as read, compressed, and on their way.
  assert.ok(most({ type: "posix", size: "1Gi" }) * 3 * 128 < 1024);
  assert.ok(most({ type: "swift" }) * 3 * 50 < 1024);
  assert.ok(most({ type: "swift" }) > 1);
});

test("tables are made before, and what lies in them is migrated once no older program runs", () => {
  assert.ok(all.workloads.api!.dependsOn!.includes("Job/db-sync"));
  const { command, dependsOn } = all.jobs!["online-migrations"]!;
  assert.deepEqual(command.slice(1), ["db", "online_data_migrations"]);
  assert.deepEqual(
    Object.keys(all.workloads).filter((name) => !dependsOn!.some((one) => one.endsWith(`/${name}`))),
    [],
  );
});

test("copies of images belong to a user and project of Cinder's own, whose ids are looked up", () => {
  const [, user] = JSON.parse(all.files["registration.json"]!).users;
  assert.deepEqual([user.name, user.roles, user.project], ["cinder_internal", ["member"], "cinder_internal"]);
  const job = all.jobs!["internal-tenant"]!;
  assert.deepEqual(job.dependsOn, ["Job/db-sync", "Job/register"]);
  assert.deepEqual(job.rules!.map(({ resourceNames }) => resourceNames).flat(), ["cinder-internal-tenant"]);
  const tenant = { path: "/etc/cinder.conf.d", secret: "cinder-internal-tenant" };
  assert.deepEqual(all.workloads["volume-rbd"]!.volumes!["internal-tenant"], tenant);
  assert.match(group("rbd"), /^image_volume_cache_enabled = true$/m);
  const trial = valuesOf({ files });
  assert.doesNotMatch(conf(trial), /image_volume_cache/);
  assert.equal("internal-tenant" in trial.jobs!, false);
});

test("without backends there are API and scheduler, for volume services elsewhere", () => {
  const none = valuesOf({});
  assert.deepEqual(Object.keys(none.workloads), ["api", "scheduler"]);
  // Types of backends that are gone are taken away.
  assert.deepEqual(none.jobs!["volume-types"]!.command.slice(1), ["/programs/volume_types.py"]);
  assert.doesNotMatch(conf(none), /enabled_backends|default_volume_type/);
});

test("there are backups where there is a place for them", () => {
  assert.equal("backup" in all.workloads, false);
  const posix = valuesOf({ files }, { type: "posix", size: "10Gi" });
  assert.deepEqual(posix.claims!.backups, { size: "10Gi", accessMode: "ReadWriteOnce" });
  const { backups } = posix.workloads.backup!.volumes!;
  assert.deepEqual(backups, { path: "/var/lib/cinder-backups", claim: "backups" });
  assert.match(conf(posix), /^backup_posix_path = \/var\/lib\/cinder-backups$/m);
  assert.match(conf(posix), /^backup_file_size = 134217728$/m, "less than the pod's memory");
});

test("the keys of an object store come from the operator's Secret, to where they are used", () => {
  const s3 = valuesOf(
    { files },
    { type: "s3", endpoint: "https://s3.example.org:9000", bucket: "backups", secret: "s3-keys" },
  );
  const name = "OS_DEFAULT__BACKUP_S3_STORE_SECRET_KEY";
  assert.deepEqual(variable(s3.workloads.backup!, name), { name, secret: "s3-keys", key: "secretKey" });
  assert.equal(variable(s3.workloads.api!, name), undefined);
  assert.ok(s3.egress!.some(({ port }) => port === 9000));
});

test("a backup reads the volumes of all backends, with what that takes", () => {
  const { backup } = valuesOf({ rbd, lvm }, { ...ceph, type: "rbd", pool: "backups" }).workloads;
  assert.deepEqual(backup!.privileges, { user: 0, privileged: true });
  assert.deepEqual(
    Object.keys(backup!.volumes!).filter((name) => name.startsWith("ceph-")),
    ["ceph-rbd", "ceph-backup"],
  );
  assert.deepEqual(variable(backup!, "OS_DEFAULT__HOST"), {
    name: "OS_DEFAULT__HOST",
    field: "metadata.name",
  });
});

test("other services are asked inside, with a service token, and keys are in Barbican", () => {
  assert.match(conf(all), /^glance_catalog_info = image:glance:internalURL$/m);
  assert.match(group("service_user"), /^send_service_user_token = true$/m);
  assert.match(group("key_manager"), /^backend = barbican$/m);
  assert.match(group("barbican"), /^barbican_endpoint_type = internal$/m);
  for (const section of ["nova", "service_user", "barbican_service_user"])
    assert.match(group(section), /^username = cinder$/m);
});
