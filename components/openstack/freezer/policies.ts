import { type Policies, withCheck } from "../../../releases/catalogue/policies";

const writes = [
  "actions:create",
  "actions:delete",
  "actions:replace",
  "actions:update",
  "backups:create",
  "backups:delete",
  "clients:create",
  "clients:delete",
  "jobs:create",
  "jobs:delete",
  "jobs:event:create",
  "jobs:update",
  "sessions:action:create",
  "sessions:create",
  "sessions:delete",
  "sessions:job:add",
  "sessions:job:remove",
  "sessions:replace",
  "sessions:update",
];

/** Before 2026.2, any role may write, and Freezer enforces with an empty target: freezer_wsgi.py checks the project. */
export const policies = (release: string): Policies =>
  release < "2026.2" ? withCheck("role:member or rule:admin_or_service", writes) : {};
