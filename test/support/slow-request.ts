import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { text } from "node:stream/consumers";
import type { Request, Response } from "./requests";

export interface SlowRequest {
  /** Settles when the connection is open and the first bytes are sent. */
  started: Promise<unknown>;
  /** Rejects if the connection ends first. */
  response: Promise<Response>;
  /** Sends the rest of the body at once. */
  finish: () => Promise<Response>;
  abort: () => void;
}

/** Sends the first `head` bytes of a body at once, and then one byte a second, but never the last one. */
export function trickle(
  url: string,
  body: Buffer,
  head: number,
  { method = "POST", headers, chunked, ca }: Omit<Request, "body"> = {},
): SlowRequest {
  const framing = chunked ? { "transfer-encoding": "chunked" } : { "content-length": `${body.length}` };
  const request = (url.startsWith("https:") ? httpsRequest : httpRequest)(url, {
    method,
    headers: { "content-type": "application/json", ...framing, ...headers },
    agent: false,
    ca,
  });
  let sent = head;
  const started = new Promise((resolve) => request.write(body.subarray(0, sent), resolve));
  const timer = setInterval(() => sent < body.length - 1 && request.write(body.subarray(sent, ++sent)), 1000);
  request.on("close", () => clearInterval(timer));
  const response = new Promise<IncomingMessage>((resolve, reject) =>
    request.on("response", resolve).on("error", reject),
  ).then(async (message) => ({
    status: message.statusCode!,
    headers: message.headers,
    text: await text(message),
  }));
  // Most callers abort the request.
  response.catch(() => undefined);
  return {
    started,
    response,
    finish: () => {
      clearInterval(timer);
      request.end(body.subarray(sent));
      return response;
    },
    abort: () => void request.destroy(),
  };
}
