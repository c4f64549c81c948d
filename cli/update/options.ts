import type { JsonOption, StackOption } from "../command";

/** The options of every command that runs an update. */
export interface UpdateOptions extends StackOption, JsonOption {
  yes?: boolean;
  allowChanges?: boolean;
}
