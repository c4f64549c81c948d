import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer as createProgram } from "node:http";
import { type AddressInfo, createServer, type Server } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { programs, python, skip } from "./python";

/** Runs `work` with the port of a server that listens on this machine alone. */
async function listening<Result>(server: Server, work: (port: number) => Promise<Result>): Promise<Result> {
  // Who is asked may be gone before it has heard all.
  server.on("connection", (client) => client.on("error", () => undefined));
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    return await work((server.address() as AddressInfo).port);
  } finally {
    server.close();
  }
}

const ask = (program: number, database: number) =>
  python([join(programs, "answers.py"), `${program}`, "/healthcheck", "127.0.0.1", `${database}`]);

const database = () => createServer((client) => client.end("5.5.5-11.8.3-MariaDB"));
/** As a proxy does that has no server. */
const silent = () => createServer((client) => client.end());
/** Takes connections, and answers none. */
const broken = () => createServer((client) => client.destroy());

test("a program that answers is left alone, whatever it says", { skip }, async () => {
  for (const status of [200, 503]) {
    const program = createProgram((_, response) => response.writeHead(status).end());
    const { code } = await listening(program, (port) => listening(silent(), (other) => ask(port, other)));
    assert.equal(code, 0, `${status}`);
  }
});

test("one that does not is restarted while the database is there, and only then", { skip }, async () => {
  const said = (server: Server) =>
    listening(broken(), (port) => listening(server, (other) => ask(port, other)));
  const { code, stderr } = await said(database());
  assert.equal(code, 1);
  assert.equal(stderr.trim(), "no response, although the database is reachable");
  assert.equal((await said(silent())).code, 0);
});
