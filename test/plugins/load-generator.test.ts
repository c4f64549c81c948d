import assert from "node:assert/strict";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { project } from "../../lib/paths";
import { attempt } from "../../lib/run";
import { generateLoad } from "../../local/load/generator";

test("The load generator's tests pass, against a cloud of their own", async () => {
  // The flags of the build, so that what it has compiled serves here too.
  const { code, stdout, stderr } = await attempt("go", ["test", "-mod=readonly", "-trimpath", "./..."], {
    cwd: join(project, "local/load/generator"),
    env: { CGO_ENABLED: "0", GOFLAGS: "", GOWORK: "off" },
  });
  assert.equal(code, 0, stdout + stderr);
});

test("The generator logs in as it is told, and says why it gives up", async () => {
  const requests: string[] = [];
  const keystone = createServer((request, response) => {
    let body = "";
    request.on("data", (chunk) => (body += chunk));
    request.on("end", () => {
      requests.push(`${request.method} ${request.url} ${body}`);
      response.writeHead(401).end("wrong password");
    });
  });
  await new Promise<void>((done) => keystone.listen(0, "127.0.0.1", done));
  try {
    const { port } = keystone.address() as AddressInfo;
    const cloud = {
      address: "127.0.0.1",
      names: [],
      endpoints: { keystone: `http://127.0.0.1:${port}/v3` },
      region: "RegionOne",
      user: "admin",
      password: 'a "b" $c',
      project: "home",
      domain: "Default",
    };
    const options = { stack: "aio", clients: 1, seconds: 1, services: [], records: 0 };
    const { failure } = await generateLoad(cloud, options, ["keystone"]);
    assert.equal(failure, "cannot log in: 401: wrong password");
  } finally {
    keystone.close();
  }
  const [, body] = /^POST \/v3\/auth\/tokens (.*)$/.exec(requests.join("\n"))!;
  const domain = { name: "Default" };
  // https://docs.openstack.org/api-ref/identity/v3/#password-authentication-with-scoped-authorization
  assert.deepEqual(JSON.parse(body!), {
    auth: {
      identity: {
        methods: ["password"],
        password: { user: { name: "admin", domain, password: 'a "b" $c' } },
      },
      scope: { project: { name: "home", domain } },
    },
  });
});
