import type { Component } from "../../releases/versions";
import { type NovaSpec, runsLibvirt } from "../openstack/nova/settings";
import { poolFor, type PoolUse } from "../service/ceph-settings";
import type { CephPool } from "../service/storage";

export interface UsedPool extends CephPool {
  use: PoolUse;
  service: Component;
}

/** The pools of `genestack:ceph` that the installed services use. */
export function usedPools(spec: NovaSpec): UsedPool[] {
  const { settings } = spec;
  const uses: [PoolUse, Component, applies: boolean][] = [
    ["images", "glance", true],
    ["volumes", "cinder", true],
    ["backups", "cinder", settings.cinder.backup === undefined],
    ["instances", "nova", runsLibvirt(spec)],
  ];
  return uses.flatMap(([use, service, applies]) => {
    const pool = poolFor(use, settings);
    return pool && applies && settings.services.includes(service) ? { ...pool, use, service } : [];
  });
}

/** The input of scripts/ceph_check.py, and the volumes with the keyrings that it names. */
export function checkInput(pools: UsedPool[]): {
  content: object;
  volumes: Record<string, { path: string; secret: string }>;
} {
  const images = pools.find(({ use }) => use === "images")?.pool;
  return {
    content: pools.map((pool) => ({
      ...pool,
      keyring: `/keyrings/${pool.use}/keyring`,
      parent: pool.use === "volumes" || pool.use === "instances" ? images : undefined,
    })),
    volumes: Object.fromEntries(pools.map(({ use, secret }) => [use, { path: `/keyrings/${use}`, secret }])),
  };
}
