import { randomBytes } from "node:crypto";
import { on, once } from "node:events";
import { readFileSync } from "node:fs";
import { get } from "node:https";
import { authorityFile } from "../../local/authorities";
import { openstack } from "./cloud";

/** Opens an instance's console as noVNC does, and returns its token once QEMU has sent the screen's name: RFC 6143, section 7.3. */
export async function openConsole(instance: string): Promise<string> {
  const page = new URL((await openstack("console", "url", "show", instance)).url);
  const signal = AbortSignal.timeout(60_000);
  const url = new URL(`${page.origin}/${page.searchParams.get("path")}`);
  const request = get(url, {
    ca: readFileSync(authorityFile),
    headers: {
      connection: "Upgrade",
      upgrade: "websocket",
      "sec-websocket-version": "13",
      "sec-websocket-key": randomBytes(16).toString("base64"),
    },
  });
  const [, socket, head] = await once(request, "upgrade", { signal });
  socket.unshift(head);
  // The version, no authentication, a shared screen.
  const replies = ["RFB 003.008\n", "\x01", "\x01"];
  try {
    for await (const [data] of on(socket, "data", { signal })) {
      if (data.includes("QEMU (instance-")) break;
      const reply = replies.shift();
      // A binary frame, masked with zeros.
      if (reply) socket.write(Buffer.from([0x82, 0x80 | reply.length, 0, 0, 0, 0, ...Buffer.from(reply)]));
    }
  } finally {
    socket.destroy();
  }
  return url.searchParams.get("token")!;
}
