import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { catalogue } from "../../releases/catalogue/catalogue";
import { programs } from "../unit/scripts/python";

/* The scripts that change how released packages reach other services and their databases. Nothing is sent. */

/** `session` has a catalog, in which each host is named after its interface. */
const prelude = `
import json
from unittest.mock import MagicMock
from keystoneauth1 import access, exceptions, fixture, session as sessions
from keystoneauth1.identity.access import AccessInfoPlugin

token = fixture.V3Token()
token.set_project_scope()
for kind, path in {"identity": "v3", "network": "v2.0", "block-storage": "v3"}.items():
    token.add_service(kind).add_standard_endpoints(**{one: f"http://{one}.invalid/{path}" for one in ("public", "internal")})
session = sessions.Session(auth=AccessInfoPlugin(access.create(body=token, auth_token="token")))
hosts = set()
def refuse(url, *_, **__):
    hosts.add(url.split("/")[2])
    raise exceptions.ConnectFailure()
session._send_request = refuse

def hosts_of(request):
    try:
        request()
    except Exception:
        if not hosts:
            raise
    print(json.dumps(sorted(hosts)))
`;

async function evaluate(release, script) {
  const env = { PYTHONPATH: programs, PYTHONDONTWRITEBYTECODE: "1" };
  const output = await run(await pythonOf(release), ["-c", prelude + script], { env });
  return JSON.parse(output.trim().split("\n").at(-1));
}

for (const release of catalogue.service("keystone")!.releases)
  test(`${release}: the internal tenant's quota can be set`, async () => {
    const script = `from cinder_internal_tenant import db
print(json.dumps([callable(db.quota_update), callable(db.quota_create)]))`;
    assert.deepEqual(await evaluate(release, script), [true, true]);
  });

const polling = (module, method) => `
import ceilometer_polling
from ceilometer import ${module}, keystone_client, service
ceilometer_polling.correct_sdk_options()
conf = service.prepare_service([], [])
conf.set_override("interface", "internal", "service_credentials")
keystone_client.get_session = lambda *_, **__: session
hosts_of(${module}.Client(conf).${method})`;

test("2026.2: Ceilometer polls volumes at the internal endpoint", async () => {
  assert.deepEqual(await evaluate("2026.2", polling("cinder_client", "list_volumes")), ["internal.invalid"]);
});

for (const release of ["2026.1", "2026.2"])
  test(`${release}: Ceilometer polls floating IPs at the internal endpoint`, async () => {
    assert.deepEqual(await evaluate(release, polling("neutron_client", "fip_get_all")), ["internal.invalid"]);
  });

test("2026.2: Magnum calls Keystone's internal endpoint, also without keystoneclient", async () => {
  const script = `
import sys
sys.modules["keystoneclient"] = None
import internal_keystone
internal_keystone.use()
from magnum.common import keystone
client = keystone.KeystoneClientV3(MagicMock())
client._session = session
hosts_of(lambda: client.client.get_project("one"))`;
  assert.deepEqual(await evaluate("2026.2", script), ["internal.invalid"]);
});

for (const release of ["2024.1", "2026.2"])
  test(`${release}: a restore renews the serials of Designate's primary zones only`, async () => {
    const script = `
import tempfile, sqlalchemy
from designate_database import renew_zones
with tempfile.NamedTemporaryFile() as file:
    url = f"sqlite:///{file.name}"
    def execute(statement):
        with sqlalchemy.create_engine(url).begin() as connection:
            result = connection.execute(sqlalchemy.text(statement))
            return result.scalars().all() if result.returns_rows else None
    execute("CREATE TABLE zones (type, deleted, increment_serial)")
    execute("INSERT INTO zones VALUES ('PRIMARY', '0', 0), ('PRIMARY', 'id', 0), ('SECONDARY', '0', 0)")
    renew_zones(url)
    print(json.dumps(execute("SELECT increment_serial FROM zones")))`;
    assert.deepEqual(await evaluate(release, script), [1, 0, 0]);
  });

for (const release of catalogue.service("cloudkitty")!.releases)
  test(`${release}: a period that CloudKitty rates again is billed once`, async () => {
    const script = `
import datetime, sys, tempfile
sys.modules["cloudkitty.cli.processor"] = MagicMock()
sys.argv = ["processor"]
import cloudkitty_processor
from cloudkitty import dataframe, db, storage
from oslo_config import cfg
file = tempfile.NamedTemporaryFile()
cfg.CONF.set_override("connection", f"sqlite:///{file.name}", "database")
frames = storage.get_storage(version=1, backend="sqlalchemy")
model = frames.storage.frame_model
with db.session_for_write() as session:
    model.__table__.create(session.connection())
for scope, hour in ("a", 1), ("b", 2), ("a", 2), ("a", 2):
    start, end = (datetime.datetime(2030, 1, 1, one, tzinfo=datetime.UTC) for one in (hour, hour + 1))
    usage = {"volume": [dataframe.DataPoint("GiB", 1, 1, {"id": volume}, {}) for volume in "xy"]}
    frames.push([dataframe.DataFrame(start, end, usage)], scope)
with db.session_for_read() as session:
    print(json.dumps(sorted(f"{row.tenant_id}{row.begin.hour}" for row in session.query(model))))`;
    assert.deepEqual(await evaluate(release, script), ["a1", "a1", "a2", "a2", "b2", "b2"]);
  });

/** Creates an empty database with the tables of `model`. `held` has an item for each connection that is checked out. */
const heldConnections = (writer, model) => `
import gc, tempfile, sqlalchemy
from oslo_config import cfg
file = tempfile.NamedTemporaryFile()
cfg.CONF([])
cfg.CONF.set_override("connection", f"sqlite:///{file.name}", "database")
engine = ${writer}.get_engine()
${model}.metadata.create_all(engine)
held = []
sqlalchemy.event.listen(engine, "checkout", lambda *_: held.append(1))
sqlalchemy.event.listen(engine, "checkin", lambda *_: held.pop())
gc.disable()`;

for (const release of catalogue.service("magnum")!.releases)
  test(`${release}: Magnum's template list and statistics return their database connection`, async () => {
    const script = `
import magnum_api
from magnum.db.sqlalchemy import api, models
from oslo_db.sqlalchemy import enginefacade
${heldConnections("enginefacade.writer", "models.Base")}
magnum_api.keep_sessions_open()
context = MagicMock(is_admin=True, all_tenants=True)
results = [api.Connection().get_cluster_template_list(context), api.Connection().get_cluster_stats(context)]
print(json.dumps([results, len(held)]))`;
    assert.deepEqual(await evaluate(release, script), [[[], [0, 0]], 0]);
  });

for (const release of catalogue.service("blazar")!.releases)
  test(`${release}: Blazar's search for floating IPs returns its database connection`, async () => {
    const script = `
import blazar_manager
from blazar.db import api
from blazar.db.sqlalchemy import facade_wrapper, models
${heldConnections("facade_wrapper._get_facade().writer", "models.FloatingIP")}
api.floatingip_create({"floating_network_id": "n", "subnet_id": "s", "floating_ip_address": "192.0.2.1", "reservable": True})
found = api.reservable_fip_get_all_by_queries([])
print(json.dumps([[one["floating_ip_address"] for one in found], len(held)]))`;
    assert.deepEqual(await evaluate(release, script), [["192.0.2.1"], 0]);
  });
