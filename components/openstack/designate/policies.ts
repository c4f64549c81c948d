import type { Policies } from "../../../releases/catalogue/policies";

/** Without `enforce_new_defaults`, 2024.1 has `tenant_id` in its targets, and no `project_id`. */
const isProject = (prefix: string): string =>
  `project_id:%(${prefix}project_id)s or project_id:%(${prefix}tenant_id)s`;

/**
 * By default, any role adds records to a zone that is shared with its project, and accepts a zone transfer. Designate's
 * internal contexts have `admin` without `member`.
 */
export const policies: Policies = {
  // It names the zone types that it excludes, because Horizon evaluates it without a type.
  create_recordset: `not 'CATALOG':%(zone_type)s and (role:admin or (role:member and not 'SECONDARY':%(zone_type)s and (${isProject("")} or 'True':%(zone_shared)s)))`,
  create_zone_transfer_accept: `role:admin or (role:member and (${isProject("target_")} or None:%(target_project_id)s or None:%(target_tenant_id)s))`,
};
