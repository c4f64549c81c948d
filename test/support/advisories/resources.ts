import assert from "node:assert/strict";
import { eventually } from "../cloud";
import { type Case, expect, type Session, uniqueName } from "./cases";

export type Defer = Parameters<Case["run"]>[1];

/** Waits until the answer to a GET request matches. */
export async function untilMatches(
  { call }: Session,
  type: string,
  path: string,
  pattern: RegExp,
): Promise<void> {
  await eventually(`${path} matches ${pattern}`, 180, async () => {
    assert.match((await call(type, `GET ${path}`)).text, pattern);
    return true;
  });
}

/** Deletes a resource, and waits until it is gone. */
export async function remove(
  { call }: Session,
  type: string,
  path: string,
  headers?: Record<string, string>,
): Promise<void> {
  await eventually(`${path} is deleted`, 180, async () => {
    await call(type, `DELETE ${path}`, undefined, headers);
    await expect(404, call(type, `GET ${path}`, undefined, headers));
    return true;
  });
}

/** Creates an image without data, and returns its path. */
export async function createImage(
  owner: Session,
  defer: Defer,
  format = "raw",
): Promise<{ id: string; path: string }> {
  const fields = { name: uniqueName(), disk_format: format, container_format: "bare" };
  const { id, self: path } = await expect(201, owner.call("image", "POST /v2/images", fields));
  defer(() => remove(owner, "image", path));
  return { id, path };
}

export async function createVolume(owner: Session, defer: Defer, fields: object = {}): Promise<string> {
  const { volume } = await expect(
    202,
    owner.call("volumev3", "POST /volumes", { volume: { size: 1, ...fields } }),
  );
  defer(() => remove(owner, "volumev3", `/volumes/${volume.id}`));
  return volume.id;
}

export async function upload({ urls, token }: Session, path: string, data: Buffer): Promise<void> {
  const headers = { "x-auth-token": token, "content-type": "application/octet-stream" };
  const response = await fetch(`${urls.image}${path}`, {
    method: "PUT",
    headers,
    body: new Uint8Array(data),
  });
  assert.equal(response.status, 204, await response.text());
}
