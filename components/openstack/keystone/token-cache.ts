import type { CacheLogin } from "../../infrastructure/cache";
import { cacheLogin } from "../../service/cache-access";
import { environmentName } from "../../service/configuration";
import type { Pod } from "../../service/description";
import { importable, programs } from "../../service/program";

const pythonModule = "keystone_cache";

/** Lets a pod that loads Keystone's backends log in to the cache, if that has a password. */
export function withCacheLogin<Given extends Pick<Pod, "env" | "volumes">>(
  login: CacheLogin | undefined,
  pod: Given,
): Given {
  if (!login) return pod;
  const { env, volumes } = cacheLogin(login);
  return {
    ...pod,
    env: [
      ...(pod.env ?? []),
      ...env,
      ...importable().env,
      { name: environmentName("cache", "proxies"), value: `${pythonModule}.Login` },
    ],
    volumes: {
      ...pod.volumes,
      ...volumes,
      programs: programs(...(pod.volumes?.programs?.files ?? []), `${pythonModule}.py`),
    },
  };
}
