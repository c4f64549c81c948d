import { withCheck } from "../../../releases/catalogue/policies";

/** By default, users with any role create and delete their own key pairs. */
export const policies = withCheck("rule:context_is_admin or (role:member and user_id:%(user_id)s)", [
  "os_compute_api:os-keypairs:create",
  "os_compute_api:os-keypairs:delete",
]);
