import { environmentName } from "./configuration";
import { pythonCommand } from "./program";

/**
 * Wraps a command that fills a table with defaults, so that those an operator has deleted do not come back.
 *
 * @param group of the option `connection` for the table's database
 */
export const seed = (group: string, table: string, command: string[]): string[] =>
  pythonCommand("seed.py", environmentName(group, "connection"), table, ...command);
