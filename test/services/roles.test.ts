import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, test } from "node:test";
import { type ServiceName, serviceNames } from "../../settings/schema";
import { services } from "../../settings/services";
import { endpoints, eventually, kubectlJson, namespace, secret } from "../support/cloud";
import { type Response, send } from "../support/requests";
import {
  type ApiSession,
  type Client,
  clientOf,
  horizonClient,
  json,
  logIn,
  skylineClient,
  successful,
} from "../support/sessions";

/* A reader changes nothing, and a member reaches nothing of another project. */

const name = `roles-${randomUUID().slice(0, 8)}`;
const password = randomUUID();

/** The stranger is a member of another project. The others have the role of their name in the test's project. */
const people = ["reader", "member", "admin", "stranger"] as const;
type Person = (typeof people)[number];

const userOf = (person: Person) => ({ name: `${name}-${person}`, password });

let urls: Record<string, string>;
let project: string;
let network: string;
let image: string;
const sessions = {} as Record<Person, ApiSession>;
const cleanups: (() => Promise<unknown>)[] = [];

const headersOf: Record<string, Record<string, string>> = {
  baremetal: { "x-openstack-ironic-api-version": "1.80" },
  messaging: { "client-id": randomUUID() },
  placement: { "openstack-api-version": "placement 1.20" },
};

/** Every request claims the test's project. Only the token may count. */
const api = (person: Person, type: string): Client =>
  clientOf(sessions[person].url(type), {
    ...headersOf[type],
    "x-auth-token": sessions[person].token,
    "x-project-id": project,
  });

async function refused(pending: Promise<Response>, statuses = [403]): Promise<void> {
  const { status, text } = await pending;
  assert.ok(statuses.includes(status), `Expected ${statuses.join(" or ")}, got ${status}: ${text}`);
}

/** Retries, because a resource can be busy, or still in use by one that is being deleted. */
const remove = (client: Client, path: string) =>
  eventually(`${path} is deleted`, 120, async () => successful(await client(`DELETE ${path}`)));

/** Creates a resource that is deleted after the last test. */
async function create(client: Client, path: string, body: object): Promise<any> {
  const response = json(await client(`POST ${path}`, { body }));
  const created = response.id ? response : Object.values(response)[0];
  cleanups.push(() => remove(client, `${path}/${created.id}`));
  return created;
}

before(async () => {
  urls = await endpoints();
  const administrator = { name: "admin", password: (await secret("keystone-admin")).password! };
  const { token } = await logIn(urls.keystone!, administrator, "admin");
  const identity = clientOf(urls.keystone!, { "x-auth-token": token });
  const own = await create(identity, "/projects", { project: { name } });
  const other = await create(identity, "/projects", { project: { name: `${name}-other` } });
  project = own.id;
  for (const person of people) {
    const [home, role] = person === "stranger" ? [other, "member"] : [own, person];
    const user = await create(identity, "/users", {
      user: { ...userOf(person), default_project_id: home.id },
    });
    const [{ id }] = json(await identity(`GET /roles?name=${role}`)).roles;
    successful(await identity(`PUT /projects/${home.id}/users/${user.id}/roles/${id}`));
    sessions[person] = await logIn(urls.keystone!, userOf(person), home.name);
  }
  const neutron = api("member", "network");
  cleanups.push(async () => {
    const { security_groups } = json(await neutron("GET /v2.0/security-groups"));
    for (const { id } of security_groups)
      await remove(api("admin", "network"), `/v2.0/security-groups/${id}`);
  });
  network = (await create(neutron, "/v2.0/networks", { network: { name } })).id;
  await create(neutron, "/v2.0/subnets", {
    subnet: { network_id: network, ip_version: 4, cidr: "10.77.0.0/24" },
  });
  image = (await create(api("member", "image"), "/v2/images", { name, os_distro: "fedora-coreos" })).id;
});

after(async () => {
  const failures: unknown[] = [];
  for (const cleanup of cleanups.reverse()) await cleanup().catch((error) => failures.push(error));
  assert.deepEqual(failures, []);
});

interface Case {
  /** Default: the service's first entry in the service catalog. */
  client?: (person: Person) => Promise<Client>;
  /** Who may create the resource. Default: the member. */
  owner?: "admin";
  /** The call that creates it, and its body. */
  create: () => [call: string, body: object];
  /** Its path, from the response to that call. */
  path: (created: any) => string;
  /** Statuses of the stranger's requests. Default: 403 or 404 for both. */
  stranger?: { GET?: number[]; DELETE?: number[] };
}

const emptyTemplate = { heat_template_version: "2018-08-31" };
const serverGroup = { name, policies: ["affinity"] };
const lease = { start_date: "2099-01-01 00:00", end_date: "2099-01-02 00:00", reservations: [], events: [] };

const cases: Record<Exclude<ServiceName, "ceilometer">, Case> = {
  keystone: {
    owner: "admin",
    create: () => ["POST /projects", { project: { name: `${name}-child`, parent_id: project } }],
    path: (created) => `/projects/${created.project.id}`,
  },
  glance: { create: () => ["POST /v2/images", { name }], path: ({ self }) => self },
  placement: {
    owner: "admin",
    create: () => ["POST /resource_providers", { name }],
    path: ({ uuid }) => `/resource_providers/${uuid}`,
  },
  barbican: {
    create: () => ["POST /v1/secrets", { payload: name, payload_content_type: "text/plain" }],
    path: ({ secret_ref }) => new URL(secret_ref).pathname,
  },
  cinder: {
    create: () => ["POST /volumes", { volume: { size: 1 } }],
    path: ({ volume }) => `/volumes/${volume.id}`,
  },
  neutron: {
    // Neutron has no rule for this, so its rule `default` decides.
    create: () => ["POST /v2.0/address-groups", { address_group: { name } }],
    path: ({ address_group }) => `/v2.0/address-groups/${address_group.id}`,
  },
  nova: {
    create: () => ["POST /os-server-groups", { server_group: serverGroup }],
    path: ({ server_group }) => `/os-server-groups/${server_group.id}`,
  },
  heat: {
    create: () => ["POST /stacks", { stack_name: name, template: emptyTemplate }],
    path: ({ stack }) => `/stacks/${name}/${stack.id}`,
  },
  designate: {
    create: () => ["POST /v2/zones", { name: `${name}.example.`, email: "dns@example.org" }],
    path: ({ id }) => `/v2/zones/${id}`,
  },
  octavia: {
    create: () => ["POST /v2/lbaas/loadbalancers", { loadbalancer: { vip_network_id: network } }],
    path: ({ loadbalancer }) => `/v2/lbaas/loadbalancers/${loadbalancer.id}`,
  },
  masakari: {
    owner: "admin",
    create: () => ["POST /segments", { segment: { name, recovery_method: "auto", service_type: "compute" } }],
    path: ({ segment }) => `/segments/${segment.uuid}`,
  },
  magnum: {
    create: () => [
      "POST /clustertemplates",
      {
        name,
        coe: "kubernetes",
        image_id: image,
        external_network_id: "external",
        flavor_id: "m1.tiny",
        master_flavor_id: "m1.tiny",
      },
    ],
    path: ({ uuid }) => `/clustertemplates/${uuid}`,
  },
  ironic: {
    owner: "admin",
    create: () => ["POST /v1/nodes", { name, driver: "fake-hardware", owner: project }],
    path: ({ uuid }) => `/v1/nodes/${uuid}`,
  },
  gnocchi: {
    create: () => ["POST /v1/resource/generic", { id: randomUUID(), project_id: project }],
    path: ({ id }) => `/v1/resource/generic/${id}`,
  },
  cloudkitty: {
    owner: "admin",
    create: () => ["POST /v1/rating/module_config/hashmap/groups", { name }],
    path: ({ group_id }) => `/v1/rating/module_config/hashmap/groups/${group_id}?group_id=${group_id}`,
  },
  zaqar: {
    create: () => [`POST /v2/queues/${name}/messages`, { messages: [{ body: name, ttl: 600 }] }],
    path: ({ resources }) => resources[0],
    // The path names a queue of the stranger's own project, and deleting a message that does not exist succeeds.
    stranger: { DELETE: [204] },
  },
  blazar: { create: () => ["POST /leases", { name, ...lease }], path: ({ lease }) => `/leases/${lease.id}` },
  freezer: {
    create: () => [
      `POST /v2/${project}/clients`,
      { client_id: name, hostname: name, uuid: randomUUID().replaceAll("-", "") },
    ],
    path: () => `/v2/${project}/clients/${name}`,
  },
  horizon: {
    client: (person) => horizonClient(urls.horizon!, userOf(person)),
    create: () => ["POST /nova/servergroups/", serverGroup],
    path: ({ id }) => `/nova/servergroups/${id}/`,
  },
  skyline: {
    client: (person) => skylineClient(urls.skyline!, userOf(person)),
    owner: "admin",
    create: () => ["PUT /setting", { key: "gpu_models", value: [name] }],
    path: () => "/setting/gpu_models",
    // Settings belong to no project, and every user's pages read them.
    stranger: { GET: [200] },
  },
};

test("Every service has a case, except Ceilometer, which listens on no port", async () => {
  assert.deepEqual([...Object.keys(cases), "ceilometer"].sort(), [...serviceNames].sort());
  const selector = "app.kubernetes.io/name=ceilometer";
  const { items } = await kubectlJson("get", "pods", "-n", namespace, "-l", selector);
  const containers = items.flatMap(({ spec }: any) => spec.containers);
  assert.notEqual(containers.length, 0);
  assert.deepEqual(
    containers.flatMap(({ ports = [] }: any) => ports),
    [],
  );
});

async function check(
  service: string,
  { client, owner = "member", create, path, stranger }: Case,
): Promise<void> {
  const type = services.find((one) => one.name === service)!.endpoints.api?.type;
  const as = client ?? (async (person: Person) => api(person, type!));
  const [asOwner, asReader, asStranger] = [await as(owner), await as("reader"), await as("stranger")];
  const [call, body] = create();

  await refused(asReader(call, { body }));
  const resource = path(json(await asOwner(call, { body })));
  try {
    await refused(asReader(`DELETE ${resource}`));
    for (const method of ["GET", "DELETE"] as const)
      await refused(asStranger(`${method} ${resource}`), stranger?.[method] ?? [403, 404]);
    successful(await asOwner(`GET ${resource}`));
  } finally {
    await remove(asOwner, resource);
  }
}

test(
  "A reader cannot create or delete, and another project's member is kept out",
  { concurrency: 5 },
  async (context) => {
    await Promise.all(
      Object.entries(cases).map(([service, one]) => context.test(service, () => check(service, one))),
    );
  },
);

test("A reader cannot create a key pair", async () => {
  const body = { keypair: { name } };
  await refused(api("reader", "compute")("POST /os-keypairs", { body }));
  successful(await api("member", "compute")("POST /os-keypairs", { body }));
  await remove(api("member", "compute"), `/os-keypairs/${name}`);
});

test("In a zone that is shared with its project, a member adds records and a reader does not", async () => {
  const stranger = api("stranger", "dns");
  const zone = await create(stranger, "/v2/zones", {
    name: `${name}-shared.example.`,
    email: "dns@example.org",
  });
  await create(stranger, `/v2/zones/${zone.id}/shares`, { target_project_id: project });
  const recordsets = `/v2/zones/${zone.id}/recordsets`;
  const body = { name: `www.${zone.name}`, type: "A", records: ["192.0.2.1"] };
  await refused(api("reader", "dns")(`POST ${recordsets}`, { body }));
  await create(api("member", "dns"), recordsets, body);
});

test("Horizon offers a member the actions whose policies are built in", async () => {
  const rules = [
    ["dns", "create_recordset"],
    ["compute", "os_compute_api:os-keypairs:create"],
  ];
  for (const person of ["reader", "member"] as const) {
    const horizon = await horizonClient(urls.horizon!, userOf(person));
    for (const rule of rules) {
      const { allowed } = json(await horizon("POST /policy/", { body: { rules: [rule] } }));
      assert.equal(allowed, person === "member", `${person}: ${rule}`);
    }
  }
});

test("A reader cannot set the PTR record of a floating IP", async () => {
  const neutron = api("member", "network");
  const [external] = json(await neutron("GET /v2.0/networks?name=external")).networks;
  const { id } = await create(neutron, "/v2.0/floatingips", {
    floatingip: { floating_network_id: external.id },
  });
  const { floatingips } = json(await api("member", "dns")("GET /v2/reverse/floatingips"));
  const call = `PATCH /v2/reverse/floatingips/${floatingips.find((one: any) => one.id.endsWith(id)).id}`;
  const body = { ptrdname: null };
  await refused(api("reader", "dns")(call, { body }));
  // The member gets as far as the record, which does not exist.
  assert.match((await api("member", "dns")(call, { body })).text, /No such FloatingIP/);
});

test("A reader cannot check or signal a stack, and its pre-signed URL still can signal it", async () => {
  const heat = api("member", "orchestration");
  const stackName = `${name}-signals`;
  const template = {
    ...emptyTemplate,
    resources: { handle: { type: "AWS::CloudFormation::WaitConditionHandle" } },
    outputs: { url: { value: { get_resource: "handle" } } },
  };
  const { stack } = json(await heat("POST /stacks", { body: { stack_name: stackName, template } }));
  const path = `/stacks/${stackName}/${stack.id}`;
  const reaches = (status: string) =>
    eventually(`the stack is ${status}`, 120, async () => {
      const found = json(await heat(`GET ${path}`)).stack;
      return found.stack_status === status && found;
    });
  cleanups.push(() => remove(heat, path).then(() => reaches("DELETE_COMPLETE")));
  const signed: string = (await reaches("CREATE_COMPLETE")).outputs[0].output_value;
  const body = { Status: "SUCCESS", Reason: name, UniqueId: name, Data: name };

  successful(await send(signed, { method: "PUT", body }));
  const signal = `POST ${path}/resources/handle/signal`;
  // Without X-Auth-User, the CloudFormation API demands a signature.
  const cfnSignal = (person: Person) =>
    send(signed.split("?")[0]!, {
      method: "PUT",
      body,
      headers: { "x-auth-token": sessions[person].token, "x-auth-user": person },
    });
  await refused(cfnSignal("reader"));
  successful(await cfnSignal("member"));
  for (const [call, request] of [
    [signal, { body }],
    [`POST ${path}/actions`, { body: { check: null } }],
  ] as const) {
    await refused(api("reader", "orchestration")(call, request));
    successful(await heat(call, request));
  }
  await reaches("CHECK_COMPLETE");
});

test("Only a member can sign a URL for a queue, and that URL needs no role", async () => {
  const queue = `/v2/queues/${name}`;
  cleanups.push(() => remove(api("member", "messaging"), queue));
  const share = { body: { paths: ["messages"], methods: ["POST"] } };
  await refused(api("reader", "messaging")(`POST ${queue}/share`, share));
  const { signature, expires, paths } = json(await api("member", "messaging")(`POST ${queue}/share`, share));
  const anonymous = clientOf(sessions.member.url("messaging"), {
    ...headersOf.messaging,
    "x-project-id": project,
    "url-expires": expires,
    "url-methods": "POST",
    "url-paths": paths.join(),
  });
  const post = (signedWith: string) =>
    anonymous(`POST ${queue}/messages`, {
      body: { messages: [{ body: name, ttl: 60 }] },
      headers: { "url-signature": signedWith },
    });
  successful(await post(signature));
  await refused(post("wrong"), [404]);
});

test("A member cannot write measures into another project", async () => {
  const [member, stranger] = [api("member", "metric"), api("stranger", "metric")];
  const resources = "/v1/resource/generic";
  await refused(stranger(`POST ${resources}`, { body: { id: randomUUID(), project_id: project } }));
  const own = await create(stranger, resources, { id: randomUUID() });
  await refused(stranger(`PATCH ${resources}/${own.id}`, { body: { project_id: project } }));

  const { id } = await create(member, resources, { id: randomUUID(), project_id: project });
  const batch = "POST /v1/batch/resources/metrics/measures?create_metrics=true";
  const measures = [{ timestamp: new Date().toISOString(), value: 1 }];
  const body = { [id]: { size: { archive_policy_name: "low", measures } } };
  await refused(stranger(batch, { body }));
  assert.deepEqual(json(await member(`GET ${resources}/${id}`)).metrics, {});
  successful(await member(batch, { body }));
});

test("A member reads the costs and the usage of no other project", async () => {
  for (const [type, call] of [
    ["rating", `GET /v1/report/summary?tenant_id=${project}`],
    ["rating", `GET /v1/storage/dataframes?tenant_id=${project}`],
    ["placement", `GET /usages?project_id=${project}`],
  ] as const) {
    await refused(api("stranger", type)(call));
    successful(await api("member", type)(call));
  }
  const { token } = await logIn(urls.keystone!, userOf("stranger"));
  const allProjects = "GET /v1/report/summary?all_tenants=true";
  await refused(api("stranger", "rating")(allProjects, { headers: { "x-auth-token": token } }));
  successful(await api("admin", "rating")(allProjects));
});

test("A member cannot move a lease into another project", async () => {
  const stranger = api("stranger", "reservation");
  const { id, project_id } = await create(stranger, "/leases", { name: `${name}-moved`, ...lease });
  const body = { project_id: project, end_date: "2099-01-03 00:00" };
  const updated = json(await stranger(`PUT /leases/${id}`, { body })).lease;
  assert.match(updated.end_date, /^2099-01-03/);
  assert.equal(updated.project_id, project_id);
});

test("Skyline, which has an administrator's account, lists all projects' volumes only for an administrator", async () => {
  const list = async (person: Person) =>
    (await skylineClient(urls.skyline!, userOf(person)))("GET /extension/volumes?all_projects=true");
  await refused(list("reader"));
  await refused(list("stranger"));
  successful(await list("admin"));
});
