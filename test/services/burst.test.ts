// @needs cloud
import assert from "node:assert/strict";
import { test } from "node:test";
import { endpoints, openstack } from "../support/cloud";
import { createMember, deleteMember } from "../support/member";
import { type Request, send } from "../support/requests";
import { headersOf } from "../support/services";

test("A burst of 120 port creations gets no status that clients do not retry", async (context) => {
  const { neutron } = await endpoints();
  const member = await createMember("burst");
  const headers = await headersOf(member);
  const call = (path: string, request: Request) => send(`${neutron}/v2.0${path}`, { headers, ...request });
  const { network } = JSON.parse((await call("/networks", { body: { network: { name: "burst" } } })).text);
  const quota = { method: "PUT", headers: await headersOf(), body: { quota: { port: 200 } } };
  assert.equal((await call(`/quotas/${network.project_id}`, quota)).status, 200);
  const port = { network_id: network.id, port_security_enabled: false };

  const responses = await Promise.all(Array.from({ length: 120 }, () => call("/ports", { body: { port } })));

  context.after(async () => {
    const ports = await openstack<{ ID: string }[]>("port", "list", "--network", network.id);
    await Promise.all(ports.map(({ ID }) => call(`/ports/${ID}`, { method: "DELETE" })));
    await call(`/networks/${network.id}`, { method: "DELETE" });
    await deleteMember(member);
  });
  // openstacksdk retries no status of Neutron's by default, so every request has to be served.
  assert.deepEqual([...new Set(responses.map(({ status }) => status))], [201]);
});
