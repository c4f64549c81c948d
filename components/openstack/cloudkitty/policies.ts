import type { Policies } from "../../../releases/catalogue/policies";

/**
 * Before 2025.1, this rule decides who reads costs. A report of all projects has the project `None`, and so has an unscoped
 * token, which every user can get.
 */
export const policies = (release: string): Policies =>
  release < "2025.1"
    ? { admin_or_owner: "rule:context_is_admin or (project_id:%(project_id)s and not project_id:None)" }
    : {};
