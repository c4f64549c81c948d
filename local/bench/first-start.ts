import { buildImages } from "../../images";
import { cacheEntries } from "../../lib/cache";
import { cache, project, state } from "../../lib/paths";
import { duration } from "../../lib/progress";
import { run } from "../../lib/run";
import { imagesOf } from "../../settings/images";
import { hasServers } from "../first-server";
import { firstServer, firstToken } from "../first-use";
import { startCluster } from "../node";
import { stackSettings } from "../stack";
import { prepareTools, up } from "../up";
import { busySeconds, diskOf, type Figures } from "./figures";

/** The first `make up` of `aio`, by stage. It builds whatever the caches lack. Returns the environment for clients. */
export async function measureFirstStart(figures: Figures): Promise<Record<string, string>> {
  const measure = async <T>(what: string, work: () => Promise<T>): Promise<T> => {
    const [start, busy] = [Date.now(), busySeconds()];
    const result = await work();
    figures.push([what, `${duration(start)}, ${((busySeconds() - busy) / 60).toFixed(1)} CPU minutes`]);
    return result;
  };
  const cached = new Set(cacheEntries().map(({ name }) => name));
  const { env, settings } = await measure("first make up, all of the above", async () => {
    const env = await measure("tools and charts", () => prepareTools());
    const settings = await stackSettings({ name: "aio", env });
    const images = await measure("images, with their Go programs", () => buildImages(imagesOf(settings)));
    await measure("start of an empty cluster", () => startCluster(images));
    const start = Date.now();
    let isUp = false;
    const token = firstToken(settings, env, () => isUp);
    await measure("deployment", () => up({ stack: "aio", cluster: "local" })).finally(() => (isUp = true));
    figures.push(["  until Keystone issues a token", duration(start, await token)]);
    return { env, settings };
  });
  const built = cacheEntries().filter(({ name, seconds }) => !cached.has(name) && seconds >= 30);
  for (const { name, seconds } of built.sort((a, b) => b.seconds - a.seconds))
    figures.push([`  of that, ${name.replace(/-[0-9a-f]{16}$/, "")}`, duration(0, seconds * 1000)]);
  figures.push(...(await disk()));
  if (hasServers(settings))
    await measure("first instance, until it answers a ping", () => firstServer(settings, env));
  return env;
}

async function disk(): Promise<Figures> {
  const goCaches = (await run("go", ["env", "GOCACHE", "GOMODCACHE"])).trim().split("\n");
  return [
    ["disk after it", await diskOf(cache, ...goCaches, project)],
    ["  of that, tools and images", await diskOf(cache)],
    ["  of that, Go's caches, shared with other projects", await diskOf(...goCaches)],
    ["  of that, the cluster", await diskOf(state)],
  ];
}
