import assert from "node:assert/strict";
import { createHmac, randomUUID } from "node:crypto";
import { after, before, test } from "node:test";
import { endpoints, eventually, kubectl, kubectlJson, namespace, secret } from "../support/cloud";
import { assertNotLogged } from "../support/logs";
import { type Request, type Response, send, signedQuery } from "../support/requests";

/* Ordinary requests to every entry of the service catalog, through the gateway. */

interface Login {
  token: string;
  user: string;
  project: string;
  /** Public URLs by service type. */
  catalog: Record<string, string>;
}

const name = `catalog-${randomUUID().slice(0, 8)}`;
const password = randomUUID();
let keystone: string;
let admin: Login;
let member: Login;
let ec2: { access: string; secret: string };

const credentials = (user: string, password: string) => ({
  auth: {
    identity: {
      methods: ["password"],
      password: { user: { name: user, domain: { id: "default" }, password } },
    },
    scope: { project: { name: user, domain: { id: "default" } } },
  },
});

function successful(response: Response): Response {
  assert.ok(response.status >= 200 && response.status < 300, `${response.status} ${response.text}`);
  return response;
}

const json = (response: Response): any => JSON.parse(successful(response).text);

async function logIn(user: string, password: string): Promise<Login> {
  const response = await send(`${keystone}/auth/tokens`, { body: credentials(user, password) });
  const { token } = json(response);
  const catalog = token.catalog.map(({ type, endpoints }: any) => [
    type,
    endpoints.find((endpoint: any) => endpoint.interface === "public").url,
  ]);
  return {
    token: response.headers["x-subject-token"] as string,
    user: token.user.id,
    project: token.project.id,
    catalog: Object.fromEntries(catalog),
  };
}

const call = (login: Login, type: string, path: string, request: Request = {}): Promise<Response> =>
  send(`${login.catalog[type]}${path.replace("PROJECT", login.project)}`, {
    ...request,
    headers: { "x-auth-token": login.token, ...cases[type]?.headers, ...request.headers },
  });

before(async () => {
  keystone = (await endpoints()).keystone!;
  admin = await logIn("admin", (await secret("keystone-admin")).password!);
  const identity = (path: string, request?: Request) => call(admin, "identity", path, request);
  const { project } = json(await identity("/projects", { body: { project: { name } } }));
  const { user } = json(await identity("/users", { body: { user: { name, password } } }));
  const [role] = json(await identity("/roles?name=member")).roles;
  successful(await identity(`/projects/${project.id}/users/${user.id}/roles/${role.id}`, { method: "PUT" }));
  member = await logIn(name, password);
  const body = { tenant_id: project.id };
  ec2 = json(await call(member, "identity", `/users/${user.id}/credentials/OS-EC2`, { body })).credential;
});

after(async () => {
  if (!member) return;
  await call(admin, "identity", `/users/${member.user}`, { method: "DELETE" });
  await call(admin, "identity", `/projects/${member.project}`, { method: "DELETE" });
});

interface Write extends Request {
  path: string;
  /** Where a member may write nothing. */
  asAdmin?: true;
  /** Text that the response has only if the body was read. */
  echo?: string;
  /** Status of a request that is read and then rejected, where a successful one needs hardware or other resources. */
  rejected?: number;
  /** Path that deletes what the request created. */
  created?: (response: any) => string;
}

interface Case {
  /** What a member may read. Masakari serves a member only its version document. */
  read: string;
  headers?: Record<string, string>;
  /** Given a unique name. */
  write: (id: string) => Write;
}

const volumes: Case = {
  read: "/volumes",
  write: (id) => ({
    path: "/volumes",
    body: { volume: { size: 1, volume_type: id } },
    rejected: 404,
    echo: id,
  }),
};

const cases: Record<string, Case> = {
  identity: {
    read: "/auth/projects",
    write: () => ({ path: "/auth/tokens", body: credentials(name, password), echo: name }),
  },
  image: {
    read: "/v2/images",
    write: (id) => ({ path: "/v2/images", body: { name: id }, echo: id, created: ({ self }) => self }),
  },
  placement: {
    read: "/usages?project_id=PROJECT",
    headers: { "openstack-api-version": "placement 1.20" },
    write: (id) => ({
      path: "/resource_providers",
      body: { name: id },
      asAdmin: true,
      echo: id,
      created: ({ uuid }) => `/resource_providers/${uuid}`,
    }),
  },
  "key-manager": {
    read: "/v1/secrets",
    write: (id) => ({
      path: "/v1/secrets",
      body: { name: id, payload: id, payload_content_type: "text/plain" },
      created: ({ secret_ref }) => new URL(secret_ref).pathname,
    }),
  },
  volumev3: volumes,
  "block-storage": volumes,
  network: {
    read: "/v2.0/networks",
    write: (id) => ({
      path: "/v2.0/networks",
      body: { network: { name: id } },
      echo: id,
      created: ({ network }) => `/v2.0/networks/${network.id}`,
    }),
  },
  compute: {
    read: "/servers",
    write: (id) => ({
      path: "/os-server-groups",
      body: { server_group: { name: id, policies: ["affinity"] } },
      echo: id,
      created: ({ server_group }) => `/os-server-groups/${server_group.id}`,
    }),
  },
  orchestration: {
    read: "/stacks",
    write: (id) => ({
      path: "/validate",
      body: { template: { heat_template_version: "2018-08-31", description: id } },
      echo: id,
    }),
  },
  cloudformation: {
    read: "/?Action=ListStacks",
    // Without it Heat demands a signature.
    headers: { "x-auth-user": name },
    write: (id) => ({
      path: "/?Action=ValidateTemplate",
      headers: { "content-type": "application/x-www-form-urlencoded" },
      body: `${new URLSearchParams({
        TemplateBody: JSON.stringify({
          AWSTemplateFormatVersion: "2010-09-09",
          Description: id,
          Resources: {},
        }),
      })}`,
      echo: id,
    }),
  },
  dns: {
    read: "/v2/zones",
    write: (id) => ({
      path: "/v2/blacklists",
      body: { pattern: `^${id}$` },
      asAdmin: true,
      echo: id,
      created: (blacklist) => `/v2/blacklists/${blacklist.id}`,
    }),
  },
  "load-balancer": {
    read: "/v2/lbaas/loadbalancers",
    write: (id) => ({
      path: "/v2/lbaas/listeners",
      body: { listener: { loadbalancer_id: id, protocol: "TCP", protocol_port: 80 } },
      rejected: 404,
      echo: id,
    }),
  },
  "instance-ha": {
    read: "/../../",
    write: (id) => ({
      path: "/segments",
      body: { segment: { name: id, recovery_method: "auto", service_type: "compute" } },
      asAdmin: true,
      echo: id,
      created: ({ segment }) => `/segments/${segment.uuid}`,
    }),
  },
  "container-infra": {
    read: "/clusters",
    write: () => ({
      path: "/quotas",
      body: { project_id: member.project, resource: "Cluster", hard_limit: 1 },
      asAdmin: true,
      echo: member.project,
      created: () => `/quotas/${member.project}/Cluster`,
    }),
  },
  baremetal: {
    read: "/v1/nodes",
    headers: { "x-openstack-ironic-api-version": "1.80" },
    write: (id) => ({
      path: `/v1/nodes/${id}/states/power`,
      method: "PUT",
      body: { target: "power off" },
      asAdmin: true,
      // Without a body it is 400, for the missing target.
      rejected: 404,
      echo: id,
    }),
  },
  metric: {
    read: "/v1/resource/generic",
    write: (id) => ({
      path: "/v1/resource/generic",
      body: { id },
      echo: id,
      created: () => `/v1/resource/generic/${id}`,
    }),
  },
  rating: {
    read: "/v1/info/config",
    write: (id) => ({
      path: "/v1/rating/module_config/hashmap/groups",
      body: { name: id },
      asAdmin: true,
      echo: id,
      created: ({ group_id }) => `/v1/rating/module_config/hashmap/groups?group_id=${group_id}`,
    }),
  },
  messaging: {
    read: "/v2/queues",
    headers: { "client-id": randomUUID() },
    write: (id) => ({
      path: `/v2/queues/${id}/messages`,
      body: { messages: [{ body: id, ttl: 60 }] },
      created: () => `/v2/queues/${id}`,
    }),
  },
  reservation: {
    read: "/leases",
    write: (id) => ({
      path: "/leases",
      body: { name: id, start_date: id, end_date: id, reservations: [], events: [] },
      // Blazar's status for an invalid date, which it quotes.
      rejected: 400,
      echo: id,
    }),
  },
  backup: {
    read: "/v2/PROJECT/jobs",
    write: (id) => ({
      path: "/v2/PROJECT/clients",
      body: { client_id: id, hostname: name, uuid: id.replaceAll("-", "") },
      echo: id,
      created: () => `/v2/PROJECT/clients/${id}`,
    }),
  },
};

test("Every entry of the service catalog has a case", () => {
  assert.deepEqual(Object.keys(member.catalog).sort(), Object.keys(cases).sort());
});

/** Returns the status. */
async function write(type: string, chunked: boolean): Promise<number> {
  const { path, asAdmin, echo, rejected, created, ...request } = cases[type]!.write(randomUUID());
  const login = asAdmin ? admin : member;
  const response = await call(login, type, path, { ...request, chunked });
  if (rejected) assert.equal(response.status, rejected, response.text);
  else successful(response);
  if (created) await call(login, type, created(json(response)), { method: "DELETE" });
  if (echo) assert.ok(response.text.includes(echo), `${echo} is not in ${response.text}`);
  return response.status;
}

for (const [type, { read }] of Object.entries(cases)) {
  test(`${type} serves a member`, async () => void successful(await call(member, type, read)));

  test(`${type} reads a body with Content-Length and a chunked one`, async () => {
    assert.equal(await write(type, false), await write(type, true));
  });
}

test("The CloudFormation API serves a signed request, refuses a wrong signature, and logs neither", async () => {
  const url = `${member.catalog.cloudformation}/`;
  const list = (key: typeof ec2) => send(`${url}?${signedQuery("GET", url, { Action: "ListStacks" }, key)}`);
  assert.match(successful(await list(ec2)).text, /ListStacksResult/);
  assert.equal((await list({ ...ec2, secret: "wrong" })).status, 403);
  await assertNotLogged("Signature=", new RegExp(`${new URL(url).host}.*"response_code":403`), "cfn");
});

function signedCredentials() {
  const query = signedQuery("GET", "https://example.org/", { Action: "List" }, ec2);
  const { Signature: signature, ...params } = Object.fromEntries(new URLSearchParams(query));
  return {
    ec2tokens: { access: ec2.access, signature, host: "example.org", verb: "GET", path: "/", params },
    s3tokens: {
      access: ec2.access,
      token: btoa("GET"),
      signature: createHmac("sha1", ec2.secret).update("GET").digest("base64"),
    },
  };
}

for (const path of ["ec2tokens", "s3tokens"] as const)
  test(`/v3/${path} refuses a valid signature from an anonymous client or a member`, async () => {
    const body = { credentials: signedCredentials()[path] };
    assert.equal((await send(`${keystone}/${path}`, { body })).status, 401);
    assert.equal((await call(member, "identity", `/${path}`, { body })).status, 403);
    assert.equal(json(await call(admin, "identity", `/${path}`, { body })).token.user.id, member.user);
  });

test("Every public endpoint sends HSTS", async () => {
  for (const url of Object.values(await endpoints()))
    assert.equal((await send(url)).headers["strict-transport-security"], "max-age=31536000", url);
});

test("An instance's own credentials can poll its metadata from the CloudFormation API", async (context) => {
  const template = {
    heat_template_version: "2018-08-31",
    resources: {
      server: {
        type: "OS::Heat::DeployedServer",
        properties: { software_config_transport: "POLL_SERVER_CFN" },
      },
    },
    outputs: { agent: { value: { get_attr: ["server", "os_collect_config"] } } },
  };
  const { stack } = json(
    await call(member, "orchestration", "/stacks", { body: { stack_name: name, template } }),
  );
  const path = `/stacks/${name}/${stack.id}`;
  const show = async () => json(await call(member, "orchestration", path)).stack;
  context.after(async () => {
    await call(member, "orchestration", path, { method: "DELETE" });
    await eventually(
      "the stack is deleted",
      40,
      async () => (await show()).stack_status === "DELETE_COMPLETE",
    );
  });
  await eventually("the stack is created", 40, async () => (await show()).stack_status === "CREATE_COMPLETE");
  const { cfn } = (await show()).outputs[0].output_value;
  const query = signedQuery(
    "GET",
    cfn.metadata_url,
    { Action: "DescribeStackResource", StackName: cfn.stack_name, LogicalResourceId: "server" },
    { access: cfn.access_key_id, secret: cfn.secret_access_key },
  );
  assert.match(successful(await send(`${cfn.metadata_url}?${query}`)).text, /os-collect-config/);
});

/** Retries, because network plugins take a moment to admit a new pod. */
const forgingClient = `
import ssl, sys, time, urllib.request
headers = {"X-Forwarded-For": "192.0.2.1", "Forwarded": "for=192.0.2.2"}
for _ in range(10):
    try:
        urllib.request.urlopen(urllib.request.Request(sys.argv[1], headers=headers), timeout=3, context=ssl._create_unverified_context())
        break
    except OSError as error:
        print(error)
        time.sleep(1)
else:
    sys.exit(1)
`;

// From a pod: kube-proxy masquerades connections from the node itself under either externalTrafficPolicy.
test("Keystone logs the client's address, and not the one that the client claims", async (context) => {
  const { spec } = await kubectlJson("get", "deployment", "keystone-api", "-n", namespace);
  const image = `--image=${spec.template.spec.containers.find(({ name }: any) => name !== "proxy").image}`;
  const command = ["/var/lib/openstack/bin/python", "-c", forgingClient, `${keystone}?${name}`];
  const pod = ["pod", name, "-n", "default"];
  await kubectl("run", name, "-n", "default", image, "--restart=Never", "--command", "--", ...command);
  context.after(() => kubectl("delete", ...pod, "--wait=false"));
  const address = await eventually("the client has an address", 40, async () => {
    return (await kubectlJson("get", ...pod)).status.podIP as string;
  });
  const selector = "app.kubernetes.io/name=keystone,app.kubernetes.io/component=api";
  const line = await eventually("Keystone logs the request", 40, async () => {
    const log = await kubectl("logs", "-n", namespace, "-l", selector, "--all-containers", "--tail=2000");
    return log.split("\n").find((line) => line.includes(`?${name} =>`));
  });
  assert.ok(line!.includes(`] ${address} (`), `${address} is not the client in: ${line}`);
});
