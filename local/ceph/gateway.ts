import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { objectStorageUser } from "../../components/service/ceph-settings";
import { serviceDomain, serviceProject } from "../../components/service/shared-config";
import { step } from "../../lib/progress";
import { run } from "../../lib/run";
import type { Settings } from "../../settings/schema";
import { network } from "../node/node";
import { ready, stopProcess } from "../node/process";
import { caBundle, cephFolder, startDaemon, startDaemons } from "./daemons";

const address = `${network.machine}:7480`;

/** As docs/configure/ceph.md lists them. */
export const keystoneOptions = {
  rgw_keystone_api_version: "3",
  rgw_keystone_admin_user: objectStorageUser,
  rgw_keystone_admin_project: serviceProject,
  rgw_keystone_admin_domain: serviceDomain,
  rgw_keystone_accepted_roles: "member,admin",
  rgw_keystone_implicit_tenants: "true",
  rgw_keystone_service_token_enabled: "true",
  rgw_keystone_service_token_accepted_roles: "service",
  rgw_swift_account_in_url: "true",
  rgw_s3_auth_use_keystone: "true",
};

export const usesLocalGateway = ({ ceph: { objectStorage } }: Settings): boolean =>
  objectStorage !== undefined && new URL(objectStorage.url).origin === `http://${address}`;

/** Starts RADOS Gateway with the password and the CA that the last update has created. */
export function startGateway(keystoneUrl: string, env: Record<string, string>): Promise<void> {
  return step("start RADOS Gateway", async () => {
    await startDaemons();
    const secret = ["get", "secret", `${objectStorageUser}-keystone`, "--namespace=openstack"];
    const password = atob(await run("kubectl", [...secret, "--output=jsonpath={.data.password}"], { env }));
    writeFileSync(join(cephFolder, "etc", "keystone-password"), password, { mode: 0o600 });
    copyFileSync(env.SSL_CERT_FILE!, caBundle);
    const options = {
      ...keystoneOptions,
      rgw_keystone_url: new URL(keystoneUrl).origin,
      rgw_keystone_admin_password_path: "/etc/ceph/keystone-password",
      rgw_frontends: `beast endpoint=${address}`,
      rgw_thread_pool_size: "16",
    };
    await stopProcess("radosgw");
    await startDaemon(
      "radosgw",
      "--id=rgw",
      ...Object.entries(options).map(([name, value]) => `--${name}=${value}`),
    );
    await ready("radosgw", 180, async () => (await fetch(`http://${address}`)).ok);
  });
}
