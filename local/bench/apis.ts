import { join } from "node:path";
import { run } from "../../lib/run";
import { trustCloud } from "../authorities";
import { writeClouds } from "../clouds";
import type { Figures } from "./figures";

/** In a process of its own, because Node.js reads the cloud's CA only at startup. */
async function measure<Result>(what: "neighbors" | "port", env: Record<string, string>): Promise<Result> {
  const script = join(__dirname, "api-clients.ts");
  return JSON.parse(await run("node", ["--import=tsx", script, what], { env })) as Result;
}

export async function measureNeighbors(figures: Figures, env: Record<string, string>): Promise<void> {
  figures.push(...(await measure<Figures>("neighbors", env)));
}

/** The CPU milliseconds that a port takes on the `aio` of the program in a folder. */
export async function costOfPort(folder: string, env: Record<string, string>): Promise<number> {
  const args = ["stack", "output", "--stack=aio", "--json", "--show-secrets"];
  await trustCloud(env);
  writeClouds(JSON.parse(await run("pulumi", args, { cwd: folder, env })) as Record<string, unknown>);
  return measure("port", env);
}
