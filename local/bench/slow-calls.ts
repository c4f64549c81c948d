import { setTimeout } from "node:timers/promises";
import { type Cloud, connect } from "../tempest/cloud";

/** One round of a loop. */
export type Call = () => Promise<unknown>;

export interface Load {
  /** What another project asks for meanwhile. */
  quick: string;
  /** Creates what the loops share, and returns a function that prepares one loop. */
  prepare(cloud: Cloud): Promise<() => Promise<Call>>;
}

type Resource = { id: string; status: string };

export async function create(cloud: Cloud, service: string, path: string, body: object): Promise<string> {
  const created = await cloud.request<Record<string, Resource>>(service, path, { method: "POST", body });
  return Object.values(created)[0]!.id;
}

const remove = (cloud: Cloud, service: string, path: string): Promise<unknown> =>
  cloud.request(service, path, { method: "DELETE" });

async function untilStatus(cloud: Cloud, service: string, path: string, wanted: string): Promise<void> {
  for (;;) {
    const { status } = Object.values(await cloud.request<Record<string, Resource>>(service, path))[0]!;
    if (status === wanted) return;
    if (/^error/i.test(status)) throw new Error(`${path} has the status ${status}`);
    await setTimeout(5000);
  }
}

async function createVolume(cloud: Cloud): Promise<string> {
  const id = await create(cloud, "block-storage", "/volumes", { volume: { size: 1 } });
  await untilStatus(cloud, "block-storage", `/volumes/${id}`, "available");
  return id;
}

async function createNetwork(cloud: Cloud): Promise<string> {
  const id = await create(cloud, "network", "/v2.0/networks", { network: {} });
  const subnet = { network_id: id, ip_version: 4, cidr: "10.9.0.0/24" };
  await create(cloud, "network", "/v2.0/subnets", { subnet });
  return id;
}

async function createInstance(cloud: Cloud): Promise<string> {
  const { images } = await cloud.request<{ images: Resource[] }>("image", "/v2/images?name=tiny");
  const { flavors } = await cloud.request<{ flavors: Resource[] }>("compute", "/flavors?sort_key=memory_mb");
  const networks = [{ uuid: await createNetwork(cloud) }];
  const server = { name: "busy", imageRef: images[0]!.id, flavorRef: flavors[0]!.id, networks };
  const id = await create(cloud, "compute", "/servers", { server });
  await untilStatus(cloud, "compute", `/servers/${id}`, "ACTIVE");
  return id;
}

const withoutSetUp =
  (call: (cloud: Cloud) => Promise<unknown>): Load["prepare"] =>
  async (cloud) =>
  async () =>
  () =>
    call(cloud);

const largeTemplate = {
  heat_template_version: "2018-08-31",
  resources: Object.fromEntries(
    Array.from({ length: 400 }, (_, index) => [`r${index}`, { type: "OS::Heat::None" }]),
  ),
};

/** Service type -> its slowest everyday call. */
export const loads = {
  identity: {
    quick: "/auth/projects",
    prepare: withoutSetUp(({ credentials }) => connect(credentials.auth)),
  },
  image: {
    quick: "/v2/images?limit=1",
    prepare: withoutSetUp(async (cloud) => {
      const body = { disk_format: "raw", container_format: "bare" };
      const { id } = await cloud.request<Resource>("image", "/v2/images", { method: "POST", body });
      await cloud.request("image", `/v2/images/${id}/file`, { method: "PUT", body: new Uint8Array(2 ** 24) });
      await remove(cloud, "image", `/v2/images/${id}`);
    }),
  },
  placement: {
    quick: "/resource_providers",
    prepare: withoutSetUp((cloud) =>
      cloud.request("placement", "/allocation_candidates?resources=VCPU:1,MEMORY_MB:64,DISK_GB:1", {
        method: "GET",
        headers: { "openstack-api-version": "placement 1.36" },
      }),
    ),
  },
  "key-manager": {
    quick: "/v1/secrets?limit=1",
    prepare: withoutSetUp(async (cloud) => {
      const body = { payload: "text", payload_content_type: "text/plain" };
      const created = await cloud.request<{ secret_ref: string }>("key-manager", "/v1/secrets", {
        method: "POST",
        body,
      });
      await remove(cloud, "key-manager", new URL(created.secret_ref).pathname);
    }),
  },
  orchestration: {
    quick: "/stacks",
    prepare: withoutSetUp((cloud) =>
      cloud.request("orchestration", "/stacks/preview", {
        method: "POST",
        body: { stack_name: "large", template: largeTemplate },
      }),
    ),
  },
  network: {
    quick: "/v2.0/routers",
    async prepare(cloud) {
      const port = { network_id: await createNetwork(cloud) };
      return async () => async () =>
        remove(cloud, "network", `/v2.0/ports/${await create(cloud, "network", "/v2.0/ports", { port })}`);
    },
  },
  "block-storage": {
    quick: "/types",
    async prepare(cloud) {
      const path = `/volumes/${await createVolume(cloud)}/action`;
      const body = { "os-initialize_connection": { connector: { host: "busy" } } };
      return async () => () => cloud.request("block-storage", path, { method: "POST", body });
    },
  },
  compute: {
    quick: "/flavors",
    async prepare(cloud) {
      const attachments = `/servers/${await createInstance(cloud)}/os-volume_attachments`;
      return async () => {
        const volumeId = await createVolume(cloud);
        return async () => {
          await create(cloud, "compute", attachments, { volumeAttachment: { volumeId } });
          await untilStatus(cloud, "block-storage", `/volumes/${volumeId}`, "in-use");
          await remove(cloud, "compute", `${attachments}/${volumeId}`);
          await untilStatus(cloud, "block-storage", `/volumes/${volumeId}`, "available");
        };
      };
    },
  },
} satisfies Record<string, Load>;
