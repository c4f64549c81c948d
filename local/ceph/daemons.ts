import { randomUUID } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../lib/run";
import { clusterFolder, network } from "../node/node";
import { ready, startProcess } from "../node/process";
import { cephRoot } from "./root";

/** /srv for the daemons. */
export const cephFolder = join(clusterFolder, "ceph");
export const caBundle = join(cephFolder, "certs", "ca-certificates.crt");

const configuration = (fsid: string): string => `[global]
fsid = ${fsid}
mon_host = [v2:${network.machine}:3300,v1:${network.machine}:6789]
public_addr = ${network.machine}
cluster_addr = ${network.machine}
keyring = /etc/ceph/keyring
run_dir = /srv/run
crash_dir = /srv/run
log_to_file = false
mon_cluster_log_to_file = false
auth_allow_insecure_global_id_reclaim = false
mgr_initial_modules = iostat
mon_warn_on_pool_no_redundancy = false
osd_crush_chooseleaf_type = 0
osd_pool_default_size = 1
osd_pool_default_pg_num = 8
osd_pool_default_pg_autoscale_mode = off
[mon]
mon_data = /srv/mon
mon_data_avail_warn = 2
mon_data_avail_crit = 1
[osd]
osd_data = /srv/osd
bluestore_block_create = true
bluestore_block_size = 100G
osd_memory_target = 896M
osd_mclock_skip_benchmark = true
osd_op_queue = wpq
`;

async function inRoot(command: string[]): Promise<string[]> {
  return ["--mount", "sh", join(__dirname, "enter.sh"), await cephRoot(), cephFolder, ...command];
}

/** Runs `ceph`, `rbd` or another of Ceph's programs as client.admin. */
export const runInCeph = async (...command: string[]): Promise<string> =>
  run("unshare", await inRoot(command), { timeout: 180 });

export async function startDaemon(program: string, ...args: string[]): Promise<void> {
  startProcess(program, "unshare", await inRoot([program, "-f", ...args]));
}

/** Starts the monitor, the manager and the OSD, unless they are running. */
export async function startDaemons(): Promise<void> {
  if (!existsSync(join(cephFolder, "created"))) await createStores();
  await startDaemon("ceph-mon", "--id=a");
  const registerOsd = 'ceph --connect-timeout=5 osd new "$(ceph-conf --lookup fsid)"';
  await ready("ceph-mon", 120, async () => Boolean(await runInCeph("sh", "-c", registerOsd)));
  await startDaemon("ceph-mgr", "--id=a");
  await startDaemon("ceph-osd", "--id=0");
  await ready("ceph-osd", 180, async () =>
    (await runInCeph("ceph", "daemon", "osd.0", "status")).includes('"active"'),
  );
}

async function createStores(): Promise<void> {
  for (const name of ["etc", "certs"]) mkdirSync(join(cephFolder, name), { recursive: true, mode: 0o700 });
  writeFileSync(join(cephFolder, "etc", "ceph.conf"), configuration(randomUUID()));
  copyFileSync("/etc/ssl/certs/ca-certificates.crt", caBundle);
  await runInCeph("sh", "-c", readFileSync(join(__dirname, "create.sh"), "utf8"));
}
