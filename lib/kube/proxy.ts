import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { type Helper, startHelper } from "../helper-process";

export type Get = (
  path: string,
  signal: AbortSignal,
  accept?: string,
) => Promise<{ status: number; body: string }>;

const idleSeconds = 10;

const socketIn = (folder: string): string => join(folder, "socket");

/**
 * Sends requests through one read-only `kubectl proxy`, which runs while it is in use.
 *
 * @param flags select the cluster
 */
export function proxyTo(flags: string[]): Get {
  const command = ["kubectl", ...flags, "proxy", "--append-server-path", "--reject-methods=^[^G]"];
  let proxy: Helper | undefined;
  let idle: NodeJS.Timeout | undefined;
  let open = 0;
  const stop = (): void => {
    proxy?.stop();
    proxy = undefined;
  };
  return async (path, signal, accept = "application/json") => {
    clearTimeout(idle);
    open += 1;
    try {
      const { folder, greeting } = (proxy ??= startHelper((own) => [
        ...command,
        `--unix-socket=${socketIn(own)}`,
      ]));
      await greeting;
      const request = get({ socketPath: socketIn(folder), path, signal, headers: { accept } });
      const [response] = (await once(request, "response")) as [IncomingMessage];
      return { status: response.statusCode!, body: await text(response) };
    } finally {
      open -= 1;
      if (open === 0) idle = setTimeout(stop, idleSeconds * 1000).unref();
    }
  };
}
