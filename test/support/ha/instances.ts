import { randomUUID } from "node:crypto";
import type { Api } from "../api";
import { eventually } from "../cloud";

/** Creates an instance of the fake driver with an image and flavor of its own, and returns its ID once it has this status. */
export async function boot(api: Api, vcpus: number, status: string): Promise<string> {
  const name = randomUUID();
  const image = await api("image", "POST /v2/images", { name, disk_format: "raw", container_format: "bare" });
  await api("image", `PUT /v2/images/${image.id}/file`, "disk".repeat(256));
  const { flavor } = await api("compute", "POST /flavors", { flavor: { name, vcpus, ram: 64, disk: 1 } });
  const { server } = await api("compute", "POST /servers", {
    server: { name, imageRef: image.id, flavorRef: flavor.id, networks: "none" },
  });
  await eventually(
    status,
    200,
    async () => (await api("compute", `GET /servers/${server.id}`)).server.status === status,
  );
  return server.id;
}
