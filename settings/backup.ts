import { z } from "zod";
import { schedule } from "../components/backup/schedule";
import { backupTarget } from "../components/backup/target";
import { definitions } from "../components/openstack/definitions";

/** Restore points of all databases. */
export const backup = z.strictObject({
  /** Where they lie. Default: a volume of the cluster. */
  target: backupTarget.optional(),
  schedule: schedule.default("15 1 * * *"),
  /** How many there are at least, and for how many days each is kept at least. */
  keep: z
    .strictObject({ points: z.int().min(1).default(14), days: z.int().min(0).default(14) })
    .default({ points: 14, days: 14 }),
});

/** Names of restore points are the times at which they were made. */
export const pointName = /^(latest|\d{8}T\d{6}Z)$/;

/**
 * Services whose databases may go back alone. Rows of the others belong to each other, to OVN, and to what runs on compute
 * nodes.
 */
export const restorable = definitions
  .filter((service) => "backup" in service && "restorableAlone" in service.backup)
  .map(({ name }) => name);

/** The data that the cloud is to have, see `genestack restore`. */
export const restore = z
  .strictObject({
    point: z.string().regex(pointName, "a backup name such as 20261222T011500Z, or latest"),
    /** When it was asked for: the same restore is not done twice. */
    at: z.string().regex(/^\d{8}T\d{6}Z$/, "a time such as 20261222T093000Z"),
    /** Default: all. */
    services: z.array(z.enum(restorable)).min(1),
    asIs: z.boolean(),
    /** Written by `genestack restore`, see `Restore`. */
    rerunJobs: z.record(z.string(), z.string()),
  })
  .partial();
