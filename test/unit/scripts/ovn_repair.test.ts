import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer as createTcpServer, type Server as TcpServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, beforeEach, test } from "node:test";
import { createServer, type Server } from "node:tls";
import { run } from "../../../lib/run";
import { programs, python, skip } from "./python";

/* A northbound database that speaks as ovsdb-server does: it answers on a connection that stays open. */

let folder: string;
let server: Server;
/** One that answers nobody. */
let silent: TcpServer;
/** The networks that OVN has, and Neutron. */
let ovn: string[];
let neutron: string[];
/** What becomes of OVN's once it was asked. */
let next: (() => void) | undefined;
const externalIds = new Map<string, string>();

function transact({ table, mutations = [] }: any): object[] {
  if (table === "Logical_Switch") {
    const rows = ovn.map((network) => ({ name: `neutron-${network}` }));
    next?.();
    return rows;
  }
  assert.equal(table, "NB_Global");
  for (const [, mutator, [, values]] of mutations)
    for (const value of values) {
      if (mutator === "delete") externalIds.delete(value);
      else externalIds.set(value[0], value[1]);
    }
  return [{ external_ids: ["map", [...externalIds]] }];
}

before(async () => {
  if (skip) return;
  folder = mkdtempSync(join(tmpdir(), "genestack-ovn-repair-"));
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"];
  const files = ["-keyout", "key.pem", "-out", "certificate.pem", "-subj", "/CN=genestack"];
  await run("openssl", ["req", "-x509", ...key, ...files], { cwd: folder });
  const read = (file: string) => readFileSync(join(folder, file));
  const [privateKey, certificate] = [read("key.pem"), read("certificate.pem")];
  writeFileSync(join(folder, "identity.pem"), Buffer.concat([privateKey, certificate]));
  server = createServer(
    { key: privateKey, cert: certificate, ca: certificate, requestCert: true },
    (socket) => {
      socket.on("error", () => {});
      socket.on("data", (data) => {
        const { id, method, params } = JSON.parse(data.toString());
        assert.deepEqual([method, params[0]], ["transact", "OVN_Northbound"]);
        const rows = transact(params[1]);
        socket.write(JSON.stringify({ id, result: [{ rows }], error: null }));
      });
    },
  );
  silent = createTcpServer((socket) => socket.destroy());
  for (const one of [server, silent])
    await new Promise<void>((listening) => one.listen(0, "127.0.0.1", listening));
});
after(() => {
  server?.close();
  silent?.close();
  if (folder) rmSync(folder, { recursive: true });
});
beforeEach(() => {
  next = undefined;
  externalIds.clear();
});

/** Runs the program; `repaired` tells whether it called for Neutron's. */
async function repair(sync = "touch") {
  const script = `
import json, os, sys, time
from contextlib import nullcontext
from types import SimpleNamespace as Module
programs, networks, *arguments = sys.argv[1:]
connection = Module(execute=lambda text: [[network] for network in json.loads(networks)])
engines = {"mysql://neutron": Module(connect=lambda: nullcontext(connection))}
sys.modules["sqlalchemy"] = Module(create_engine=engines.get, text=str)
time.sleep = lambda seconds: None
sys.path.insert(0, programs)
import ovn_repair
ovn_repair.main(*arguments)`;
  const marker = join(folder, "repaired");
  rmSync(marker, { force: true });
  const [first, second] = [silent, server].map((one) => (one.address() as AddressInfo).port);
  const { code, stdout, stderr } = await python(
    ["-c", script, programs, JSON.stringify(neutron), join(folder, "identity.pem"), sync, marker],
    {
      OS_DATABASE__CONNECTION: "mysql://neutron",
      OS_OVN__OVN_NB_CONNECTION: `ssl:127.0.0.1:${first},ssl:127.0.0.1:${second}`,
    },
  );
  let repaired = true;
  try {
    readFileSync(marker);
  } catch {
    repaired = false;
  }
  return { code, output: stdout + stderr, repaired };
}

test("OVN that has all networks is left alone, with those of others", { skip }, async () => {
  [neutron, ovn] = [
    ["a", "b"],
    ["a", "b", "of-others"],
  ];
  const { code, output, repaired } = await repair();
  assert.deepEqual([code, repaired], [0, false], output);
});

test("networks that OVN has lost are made anew, also beside one that was made since", { skip }, async () => {
  for (const left of [[], ["c"]]) {
    [neutron, ovn] = [["a", "b", "c"], left];
    let asked = 0;
    // Neutron's program has run between the second question and the third.
    next = () => {
      if (++asked === 2) ovn = neutron;
    };
    const { code, output, repaired } = await repair();
    assert.deepEqual([code, repaired], [0, true], output);
  }
});

test("a network that is just being made is waited for", { skip }, async () => {
  [neutron, ovn] = [["a", "b"], ["a"]];
  next = () => (ovn = ["a", "b"]);
  const { code, output, repaired } = await repair();
  assert.deepEqual([code, repaired], [0, false], output);
});

test("what is missing afterwards is a failure that says what", { skip }, async () => {
  [neutron, ovn] = [["a", "b"], []];
  const { code, output, repaired } = await repair();
  assert.deepEqual([code, repaired], [1, true]);
  assert.match(output, /still missing in OVN: a b/);
});

test(
  "a sync that failed after it had created the networks is repeated until it succeeds",
  { skip },
  async () => {
    [neutron, ovn] = [["a", "b"], []];
    assert.equal((await repair("false")).code, 1);
    ovn = neutron;
    assert.equal((await repair("false")).code, 1);
    for (const expected of [true, false]) {
      const { code, output, repaired } = await repair();
      assert.deepEqual([code, repaired], [0, expected], output);
    }
  },
);
