import assert from "node:assert/strict";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { after, before, test } from "node:test";
import { imageFindings } from "../../../components/checks/images";
import { askRegistry } from "../../../components/checks/registry";
import { cloudSettings } from "../../../settings/read";
import { freePort } from "../../support/registry";

/* A registry that gives tokens, as the public ones do: https://distribution.github.io/distribution/spec/auth/token/ */

let server: Server;
let host: string;
const basic = `Basic ${Buffer.from("puller:s3cret").toString("base64")}`;

function answer({ url = "", headers: { authorization = "" } }: IncomingMessage) {
  if (url.startsWith("/token")) {
    const { searchParams } = new URL(url, "http://registry");
    if (authorization && authorization !== basic) return { status: 401 };
    const token = `${searchParams.get("scope")} ${authorization ? "puller" : "anybody"}`;
    return { status: 200, body: { token } };
  }
  const [, name] = /^\/v2\/(.+)\/manifests\//.exec(url) ?? [];
  const scope = `repository:${name}:pull`;
  const challenge = `Bearer realm="http://${host}/token",service="registry",scope="${scope}"`;
  if (!authorization.startsWith(`Bearer ${scope} `)) return { status: 401, challenge };
  if (name === "cloud/own" && !authorization.endsWith(" puller")) return { status: 401, challenge };
  return { status: url.endsWith("/1.0") || url.endsWith("/sha256:0f") ? 200 : 404 };
}

before(async () => {
  server = createServer((request, response) => {
    const { status, challenge, body } = answer(request) as {
      status: number;
      challenge?: string;
      body?: object;
    };
    response.writeHead(status, challenge ? { "www-authenticate": challenge } : {}).end(JSON.stringify(body));
  });
  await new Promise<void>((done) => server.listen(0, "127.0.0.1", done));
  host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
});
after(() => server.close());

const login = (password: string) => ({ host, username: "puller", password });

test("Images that are there, by tag or digest, give no findings", async () => {
  for (const name of ["any:1.0", "any:2.0@sha256:0f", "cloud/own:1.0"])
    assert.deepEqual(await askRegistry(`${host}/${name}`, login("s3cret")), { exists: true });
});

test("An image that is not there is found", async () => {
  const { finding } = await askRegistry(`${host}/any:3.0`);
  assert.equal(finding?.what, `image ${host}/any:3.0 was not found`);
  assert.equal(finding.blocks, "every update");
});

test("A log-in that is refused is found; without one, nodes may have their own", async () => {
  const image = `${host}/cloud/own:1.0`;
  const { finding } = await askRegistry(image, login("wrong"));
  assert.equal(finding?.what, `registry ${host} denies user puller access to cloud/own`);
  assert.deepEqual(await askRegistry(image), {});
});

test("A registry that does not answer is said once, and may be one for the nodes alone", async () => {
  const imageRegistry = `127.0.0.1:${await freePort()}`;
  const found = await imageFindings(
    cloudSettings({ footprint: "aio", domain: "cloud.test", imageRegistry }),
    [],
  );
  assert.deepEqual(
    found.map(({ blocks }) => blocks),
    ["nothing"],
  );
  assert.match(found[0]!.what, /is not reachable from this machine \(.*ECONNREFUSED/);
});

test("Names that only the nodes know are not asked for", async () => {
  assert.deepEqual(await askRegistry("genestack.local/openstack:2024.1"), {});
});
