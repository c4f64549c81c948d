// @needs small-base
import { test } from "node:test";
import { sleep } from "../../local/node/process";
import { endpoints, eventually, kubectl, namespace } from "../support/cloud";
import { authorized, call } from "../support/ha/api-clients";
import { allPodsAreReady } from "../support/ha/cluster";
import { drill } from "../support/ha/drill";
import { nobodyNotices } from "../support/ha/outcome";
import { pythonIn } from "../support/in-pod";

const scale = (replicas: number) =>
  kubectl("scale", "statefulset/cache", "-n", namespace, `--replicas=${replicas}`);

async function hitsOf(pod: string): Promise<number> {
  const script = `
import memcache, sys
print(sum(int(stats["get_hits"]) for _, stats in memcache.Client(sys.argv[1:]).get_stats()))`;
  return Number(await pythonIn("deployment/glance-api", script, `${pod}.cache.${namespace}.svc:11211`));
}

/** The clients of a drill keep one token, which only one memcached pod holds. */
async function useNewTokens(): Promise<void> {
  const { glance } = await endpoints("base");
  for (let token = 0; token < 5; token++) {
    const headers = await authorized();
    for (let use = 0; use < 4; use++) await (await call(`${glance}/v2/images`, { headers })).arrayBuffer();
  }
}

test("Services use a memcached pod again within a minute of its return", async () => {
  const act = async () => {
    await scale(2);
    // Long enough for every worker to mark it dead.
    await sleep(45);
    await scale(3);
    await eventually("all pods are ready", 120, allPodsAreReady);
    await eventually("cache-2 serves cached items", 60, async () => {
      await useNewTokens();
      return (await hitsOf("cache-2")) > 10;
    });
  };
  nobodyNotices(await drill({ title: "memcached pod away for 45 s", act }));
});
