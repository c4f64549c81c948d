import type { StackOption } from "../command";

/** The options of every command that runs an update. */
export interface UpdateOptions extends StackOption {
  yes?: boolean;
  allowChanges?: boolean;
}
