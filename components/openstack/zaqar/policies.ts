import { withCheck } from "../../../releases/catalogue/policies";

/**
 * By default, any role may do all this. Zaqar enforces with an empty target, and keeps each request in its own project.
 * Heat signals through queues as its stack users. A request has no user if it comes with a pre-signed URL, which Zaqar has
 * verified by then.
 */
export const policies = withCheck("role:member or role:heat_stack_user or user:None", [
  "claims:create",
  "claims:delete",
  "claims:update",
  "messages:create",
  "messages:delete",
  "messages:delete_all",
  "queues:create",
  "queues:delete",
  "queues:purge",
  "queues:share",
  "queues:update",
  "subscription:confirm",
  "subscription:create",
  "subscription:delete",
  "subscription:update",
  "topics:create",
  "topics:delete",
  "topics:purge",
  "topics:update",
]);
