import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { catalogue } from "../../releases/catalogue/catalogue";
import { programs } from "../unit/scripts/python";

/* Workers of the released packages get SIGTERM during a task. Their transport is in memory. */

const task = `
import os, signal, time
import oslo_messaging
from oslo_config import cfg
from oslo_service import service
parent = os.getpid()
def task(*_):
    os.kill(parent, signal.SIGTERM)
    time.sleep(4)
    print("finished", flush=True)
cfg.CONF([])
`;

async function assertFinishes(release, script) {
  const env = { OS_DEFAULT__TRANSPORT_URL: "fake:/", PYTHONPATH: programs, PYTHONDONTWRITEBYTECODE: "1" };
  assert.match(await run(await pythonOf(release), ["-c", script], { env, timeout: 120 }), /^finished$/m);
}

const recoveries = {
  "a recovery": {
    periodic: "False",
    start:
      'rpc.get_client(oslo_messaging.Target(topic="topic")).cast(context.get_admin_context(), "recover")',
  },
  "a retry": { periodic: "True", start: "Manager.periodic_tasks = lambda *_, **__: task() or 600" },
};

for (const release of catalogue.service("masakari")!.releases)
  for (const [name, { periodic, start }] of Object.entries(recoveries))
    test(`${release}: Masakari's engine finishes ${name}`, () =>
      assertFinishes(
        release,
        `from masakari_engine import Service
${task}
from masakari import context, rpc
rpc.init(cfg.CONF)
class Manager:
    def __init__(self, **_): pass
    recover = task
${start}
engine = Service("host", "masakari-engine", "topic", "__main__.Manager", periodic_enable=${periodic}, periodic_interval_max=600)
service.launch(cfg.CONF, engine).wait()`,
      ));

for (const release of catalogue.service("blazar")!.releases)
  test(`${release}: Blazar's manager finishes an event`, () =>
    assertFinishes(
      release,
      `from blazar_manager import Manager
${task}
Manager._process_events = task
service.launch(cfg.CONF, Manager()).wait()`,
    ));
