import { createHmac } from "node:crypto";
import { once } from "node:events";
import { request as httpRequest, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { text } from "node:stream/consumers";

export interface Request {
  /** Default: GET, or POST with a body. */
  method?: string;
  headers?: Record<string, string>;
  /** Anything but a string is sent as JSON. */
  body?: unknown;
  /** Whether the body is sent in two chunks, without Content-Length. */
  chunked?: boolean;
  /** Default: the CAs that were trusted when the process started. */
  ca?: Buffer;
}

export interface Response {
  status: number;
  headers: IncomingHttpHeaders;
  text: string;
}

/** Sends one HTTP/1.1 request on a connection of its own. Unlike `fetch`, it lets the caller choose the framing. */
export async function send(
  url: string,
  { method, headers, body, chunked, ca }: Request = {},
): Promise<Response> {
  const data =
    body === undefined ? undefined : Buffer.from(typeof body === "string" ? body : JSON.stringify(body));
  const framing = data && {
    "content-type": "application/json",
    ...(chunked ? { "transfer-encoding": "chunked" } : { "content-length": `${data.length}` }),
  };
  const request = (url.startsWith("https:") ? httpsRequest : httpRequest)(url, {
    method: method ?? (data ? "POST" : "GET"),
    headers: { accept: "application/json", ...framing, ...headers },
    agent: false,
    ca,
  });
  if (data) request.write(data.subarray(0, 5));
  request.end(data?.subarray(5));
  const [response] = (await once(request, "response")) as [IncomingMessage];
  return { status: response.statusCode!, headers: response.headers, text: await text(response) };
}

const escape = (value: string): string =>
  encodeURIComponent(value).replace(
    /[!'()*]/g,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`,
  );

/** A query string with an AWS signature of version 2, as os-collect-config sends it from an instance. */
export function signedQuery(
  method: string,
  url: string,
  parameters: Record<string, string>,
  { access, secret }: { access: string; secret: string },
): string {
  const all = { ...parameters, AWSAccessKeyId: access, SignatureMethod: "HmacSHA256", SignatureVersion: "2" };
  const query = Object.entries(all)
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, value]) => `${name}=${escape(value)}`)
    .join("&");
  const { host, pathname } = new URL(url);
  const signature = createHmac("sha256", secret).update([method, host, pathname, query].join("\n"));
  return `${query}&Signature=${escape(signature.digest("base64"))}`;
}
