import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { attempt, run } from "../../lib/run";
import { changes, createImage, eventually, make, openstack } from "../support/cloud";
import { leftovers } from "../support/leftovers";

const pings = async (address: string) => (await attempt("ping", ["-c", "1", "-W", "2", address])).code === 0;

test("`make down` leaves no process, mount, interface or rule, and `make up` finds the data and the servers", async () => {
  const image = await createImage("kept", __filename);
  const where = ["--network", "external", "--security-group", "pings"];
  const what = ["--image", "tiny", "--flavor", "m1.tiny", ...where];
  const server = await openstack("server", "create", ...what, "--wait", "kept");
  const [address] = server.addresses.external;
  await eventually("an answer to a ping", 120, () => pings(address));
  const stopped = await make("down");
  assert.equal(stopped.code, 0, stopped.stdout + stopped.stderr);
  assert.deepEqual(await leftovers(), []);
  const started = await make("up");
  assert.equal(started.code, 0, started.stdout + started.stderr);
  assert.deepEqual(Object.keys(changes(started.stdout)), ["unchanged"]);
  assert.equal((await openstack("image", "show", image.id)).status, "active");
  const saved = await attempt("openstack", ["image", "save", image.id]);
  assert.equal(saved.stdout, readFileSync(__filename, "utf8"));
  await eventually("an answer to a ping, again", 240, () => pings(address));
  await run("openstack", ["server", "delete", "--wait", "kept"]);
  await run("openstack", ["image", "delete", image.id]);
});
