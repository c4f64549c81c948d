import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { sql } from "../cloud";
import { type Answer, type Case, expect, logInAsAdmin, type Session, uniqueName } from "./cases";
import { type Defer, remove, untilMatches } from "./resources";

const ironicVersion = (version = "1.80") => ({ "x-openstack-ironic-api-version": version });

const baremetal = ({ call }: Session, request: string, body?: unknown): Promise<Answer> =>
  call("baremetal", request, body, ironicVersion());

/** Only a system administrator may call a vendor's methods, or enroll a node for another project. */
const logInToSystem = (): Promise<Session> => logInAsAdmin({ system: { all: true } });

async function createNode(
  admin: Session,
  defer: Defer,
  fields: object = {},
): Promise<{ uuid: string; path: string }> {
  const { uuid } = await expect(
    201,
    baremetal(admin, "POST /v1/nodes", { driver: "fake-hardware", ...fields }),
  );
  const path = `/v1/nodes/${uuid}`;
  defer(() => remove(admin, "baremetal", path, ironicVersion()));
  // In maintenance, a node can be deleted in any state.
  defer(() => baremetal(admin, `PUT ${path}/maintenance`, {}));
  return { uuid, path };
}

/** Sets the state in the database, because the workflow that reaches it needs a real machine. */
const setProvisionState = (uuid: string, state: string): Promise<string> =>
  sql(`UPDATE ironic.nodes SET provision_state = '${state}' WHERE uuid = '${uuid}'`);

async function createInNeutron(
  owner: Session,
  defer: Defer,
  path: string,
  kind: string,
  fields: object = {},
): Promise<string> {
  const body = { [kind]: { name: uniqueName(), ...fields } };
  const { id } = (await expect(201, owner.call("network", `POST /v2.0/${path}`, body)))[kind];
  defer(() => remove(owner, "network", `/v2.0/${path}/${id}`));
  return id;
}

export const optionalServiceCases: Case[] = [
  {
    name: "OSSA-2026-035, OSSA-2026-039: Octavia refuses a foreign QoS policy, and HAProxy directives",
    type: "load-balancer",
    async run({ admin, alice }, defer) {
      const policy = await createInNeutron(admin, defer, "qos/policies", "policy");
      const network_id = await createInNeutron(alice, defer, "networks", "network");
      const subnet = { network_id, ip_version: 4, cidr: "10.77.0.0/24" };
      const vip_subnet_id = await createInNeutron(alice, defer, "subnets", "subnet", subnet);
      const create = (kind: string, fields: object, path = `${kind}s`) =>
        alice.call("load-balancer", `POST /v2/lbaas/${path}`, { [kind]: fields });
      const foreign = await expect(400, create("loadbalancer", { vip_subnet_id, vip_qos_policy_id: policy }));
      assert.match(foreign.faultstring, /qos_policy/);
      const { id } = (await expect(201, create("loadbalancer", { vip_subnet_id }))).loadbalancer;
      const path = `/v2/lbaas/loadbalancers/${id}`;
      defer(() => remove(alice, "load-balancer", `${path}?cascade=true`));
      await untilMatches(alice, "load-balancer", path, /"provisioning_status": "ACTIVE"/);
      const listener = { loadbalancer_id: id, protocol: "TCP", protocol_port: 80 };
      const ciphers = await expect(
        400,
        create("listener", { ...listener, tls_ciphers: "AES128-SHA\n  maxconn 1" }),
      );
      assert.match(ciphers.faultstring, /cipher/);
      const created = await expect(201, create("listener", { ...listener, tls_ciphers: "AES128-SHA" }));
      const redirect = {
        listener_id: created.listener.id,
        action: "REDIRECT_TO_URL",
        redirect_url: "https://example.org/\n  maxconn 1",
      };
      assert.match((await expect(400, create("l7policy", redirect, "l7policies"))).faultstring, /valid URL/);
    },
  },
  {
    name: "OSSA-2026-040: Blazar serves leases only through v1",
    type: "reservation",
    async run({ alice }) {
      // Pecan's answer for a path without a controller.
      await expect(405, alice.call("reservation", "GET /../v2/leases"));
      await expect(200, alice.call("reservation", "GET /leases"));
    },
  },
  {
    name: "OSSA-2026-047: Ironic refuses a path as a subscription's ID",
    type: "baremetal",
    async run(_, defer) {
      const admin = await logInToSystem();
      const { path } = await createNode(admin, defer);
      const answerTo = async (id: string): Promise<string> =>
        (await baremetal(admin, `DELETE ${path}/vendor_passthru?method=delete_subscription`, { id })).text;
      assert.match(await answerTo("../../AccountService/Accounts/1"), /not a path/);
      // The request reaches the node's driver, which has no subscriptions.
      assert.match(await answerTo("c1a71140-ba1d"), /No handler for method|disabled or not implemented/);
    },
  },
  {
    name: "OSSA-2026-048: a lessee's member does not set maintenance with PATCH",
    type: "baremetal",
    async run({ alice, aliceElsewhere }, defer) {
      const { path } = await createNode(await logInToSystem(), defer, {
        owner: alice.project,
        lessee: aliceElsewhere.project,
      });
      const patch = [{ op: "replace", path: "/maintenance", value: true }];
      await expect(403, baremetal(aliceElsewhere, `PATCH ${path}`, patch));
      await expect(200, baremetal(alice, `PATCH ${path}`, patch));
    },
  },
  {
    name: "OSSA-2026-049: Ironic refuses a config drive that decompresses beyond its limit",
    type: "baremetal",
    async run({ admin }, defer) {
      const { uuid, path } = await createNode(admin, defer);
      await setProvisionState(uuid, "available");
      const drive = (mebibytes: number): string => gzipSync(Buffer.alloc(mebibytes << 20)).toString("base64");
      const store = (value: string) =>
        baremetal(admin, `PATCH ${path}`, [{ op: "add", path: "/instance_info/configdrive", value }]);
      const deploy = (configdrive: string) =>
        baremetal(admin, `PUT ${path}/states/provision`, { target: "active", configdrive });
      for (const send of [store, deploy])
        assert.match((await expect(400, send(drive(65)))).error_message, /larger than 64 MiB/);
      await expect(200, store(drive(1)));
      await expect(202, deploy(drive(1)));
    },
  },
  {
    name: "OSSA-2026-056: a lookup does not return an agent token that was already issued",
    type: "baremetal",
    async run({ admin }, defer) {
      const { uuid } = await createNode(admin, defer);
      await setProvisionState(uuid, "inspect wait");
      const lookUp = (version?: string) =>
        admin.call("baremetal", `GET /v1/lookup?node_uuid=${uuid}`, undefined, ironicVersion(version));
      const token: string = (await expect(200, lookUp())).config.agent_token;
      assert.ok(token.length > 30);
      for (const version of ["1.61", "1.80"])
        assert.ok(!JSON.stringify(await expect(200, lookUp(version))).includes(token));
    },
  },
];
