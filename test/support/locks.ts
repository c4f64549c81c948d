import { join } from "node:path";

/** Path of a lock file of Python packages that only tests install, without `.txt`. */
export const testLock = (name: string): string => join(__dirname, "..", "fixtures", "requirements", name);
