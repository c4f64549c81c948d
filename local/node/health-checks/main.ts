/* The daemon that runs the load balancer's health checks on a multi-node cluster. */
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, get } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { messageOf } from "../../../lib/error";
import { run } from "../../../lib/run";
import { apiServer, clusterNodes } from "../node";
import { pki } from "../pki";
import { sleep } from "../process";
import { balancingScript, type Service } from "./rules";

const agent = new Agent({
  keepAlive: true,
  ca: readFileSync(join(pki, "ca.crt")),
  cert: readFileSync(join(pki, "proxy.crt")),
  key: readFileSync(join(pki, "proxy.key")),
});

/** Not through kubectl, whose startup is too costly to repeat every second. */
async function listServices(): Promise<Service[]> {
  const url = `${apiServer()}/api/v1/services?fieldSelector=spec.type=LoadBalancer&resourceVersion=0`;
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get(url, { agent, signal: AbortSignal.timeout(10_000) }, resolve).on("error", reject);
  });
  const { items, message } = (await json(response)) as { items?: Service[]; message?: string };
  if (!items) throw new Error(`cannot list Services: ${message}`);
  return items;
}

async function main(): Promise<never> {
  const addresses = clusterNodes().map(({ address }) => address);
  for (;;) {
    try {
      await run("nft", ["-f", "-"], { input: await balancingScript(await listServices(), addresses) });
    } catch (error) {
      console.error(new Date().toISOString(), messageOf(error));
    }
    await sleep(1);
  }
}

void main();
