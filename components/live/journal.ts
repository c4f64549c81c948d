import { find, type Kubectl } from "../../lib/kube/client";

/** The ConfigMap with what Pulumi's history lacks. Each key begins with a Unix time in milliseconds, and each value is an Entry. */
export const journalName = "genestack-journal";

export interface Entry {
  /** Who started an update. */
  user?: string;
  /** The name of a password that it replaced. */
  rotated?: string;
}

/** The oldest entry first. */
export type Journal = (Entry & { key: string; time: number })[];

export async function readJournal(kubectl: Kubectl, timeout: number): Promise<Journal> {
  const found = await find(kubectl, "configmaps", journalName, { timeout });
  const data: Record<string, string> = found?.data ?? {};
  return Object.keys(data)
    .sort()
    .map((key) => ({ ...(JSON.parse(data[key]!) as Entry), key, time: Number.parseInt(key, 10) }));
}
