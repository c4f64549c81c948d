import { stackOption } from "../stack";

/** For `parse`: the options of every command that runs an update. */
export const updateOptions = {
  ...stackOption,
  yes: { type: "boolean", default: false },
  "allow-changes": { type: "boolean", default: false },
} as const;
