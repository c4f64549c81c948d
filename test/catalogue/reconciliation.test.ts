import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { catalogue } from "../../releases/catalogue/catalogue";
import { programs } from "../unit/scripts/python";

/* The scripts that bring a service's records to a wanted state, against the released packages. */

async function evaluate(release, script) {
  const env = { PYTHONPATH: `${programs}:${join(project, "cli/orphans")}`, TZ: "UTC" };
  const output = await run(await pythonOf(release), ["-B", "-c", script], { env });
  return JSON.parse(output.trim().split("\n").at(-1));
}

/** `rating` calls the hashmap module's controller, with an empty database. */
const hashmapApi = `
import json, tempfile, time, urllib.parse
from unittest.mock import MagicMock, patch
import pecan, webob
from oslo_config import cfg
from oslo_db import options
import rating_prices
from cloudkitty import db
from cloudkitty.rating.hash.controllers import mapping
from cloudkitty.rating.hash.db import api
from cloudkitty.rating.hash.db.sqlalchemy import models
file = tempfile.NamedTemporaryFile()
options.set_defaults(cfg.CONF, connection=f"sqlite:///{file.name}")
cfg.CONF([])
models.Base.metadata.create_all(db.get_engine() if hasattr(db, "get_engine") else db._create_facade_lazily().writer.get_engine())
patch("cloudkitty.common.policy.authorize").start()
mapping.get_request_user = lambda: "user"
class Context(pecan.hooks.PecanHook):
    def on_route(self, state):
        state.request.context = MagicMock()
class Root:
    mappings = mapping.HashMapMappingsController()
application = pecan.make_app(Root(), hooks=[Context()], force_canonical=False)
def caller(method):
    def call(path, params={}, redirect=None, **body):
        url = f"{path.removeprefix(rating_prices.HASHMAP)}?{urllib.parse.urlencode(params)}"
        request = webob.Request.blank(url, method=method, accept="application/json", **body)
        request.content_type = "application/json" if body else None
        response = request.get_response(application)
        assert response.status_code < 400, response.text
        return MagicMock(json=lambda: response.json)
    return call
rating = MagicMock(get=caller("GET"), put=caller("PUT"), post=caller("POST"))`;

for (const release of catalogue.service("cloudkitty")!.releases)
  test(`${release}: a price can be changed, without a gap`, async () => {
    const script = `${hashmapApi}
service = api.get_instance().create_service("volume.size").service_id
for cost in 0.02, 0.02, 0.03, 0.04, 0.04:
    rating_prices.set_cost(rating, cost, service_id=service)
print(json.dumps(rating.get("/mappings", {"service_id": service}).json()["mappings"]))`;
    const mappings = (await evaluate(release, script)).sort((a, b) => a.cost - b.cost);
    assert.deepEqual(
      mappings.map(({ cost }) => Number(cost)),
      release < "2025.2" ? [0.04] : [0.02, 0.04],
    );
    assert.equal(mappings[0].end, mappings[1]?.start);
    assert.ok(!mappings.at(-1).end);
  });

for (const release of catalogue.service("octavia")!.releases)
  test(`${release}: load balancers with an empty pool are recreated, also after one that fails`, async () => {
    const script = `
import json
from unittest.mock import MagicMock, patch
from octavia_lib.api.drivers import data_models
from ovn_octavia_provider import driver
from ovsdbapp.backend.ovs_idl import idlutils
import load_balancers
def read(id):
    pool = {"pool_id": f"of-{id}", "loadbalancer_id": id, "protocol": "TCP", "lb_algorithm": "SOURCE_IP_PORT", "members": []}
    return data_models.LoadBalancer(loadbalancer_id=id, listeners=[], pools=[pool], additional_vips=[])
pools = []
def create_pool(pool):
    if pool["id"] == "of-broken":
        raise RuntimeError("no pool")
    pools.append(pool["id"])
    return {"pools": [{}]}
helper = MagicMock(pool_create=create_pool, lb_create=lambda _: {}, member_create=lambda members: members[0])
helper._lb_request_func_maps = {name: getattr(helper, name) for name in ("lb_create", "pool_create", "member_create")}
helper._find_ovn_lbs_with_retry.side_effect = idlutils.RowNotFound(table="", col="", match="")
helper._octavia_driver_lib.get_loadbalancer = read
helper.get_octavia_lbs.return_value = [MagicMock(id=id) for id in ("broken", "web")]
patch.object(driver.OvnProviderDriver, "__init__", return_value=None).start()
patch.object(driver.OvnProviderDriver, "_ovn_helper", helper, create=True).start()
patch.object(driver, "clients", create=True).start()
patch.object(load_balancers, "service").start()
patch.object(load_balancers, "driver_lib").start().DriverLibrary().get_loadbalancer = read
load_balancers.read_statuses = lambda: {"broken": "ACTIVE", "web": "ACTIVE"}
try:
    load_balancers.main()
except SystemExit as failure:
    print(json.dumps([pools, str(failure)]))`;
    assert.deepEqual(await evaluate(release, script), [["of-web"], "load balancer broken: no pool"]);
  });
