import { programText } from "../../components/service/program";
import { hasScript } from "../../components/service/script-files";
import { liveRelease, restoredRelease, schemaOf, sql } from "./schemas";

/* Runs what a restore changes before the swap, on empty copies of the services' real tables. */

const drop = "DROP DATABASE IF EXISTS test_restored; DROP DATABASE IF EXISTS live_restored";

interface Case {
  /** Inserts the rows of the backup. */
  restored?: string;
  /** Inserts the current rows. */
  live?: string;
  /** Rows of `kind, id, remedy` that an earlier restore has frozen. */
  earlier?: string;
  /** Whether everything is unfrozen before the query. */
  unfreeze?: boolean;
  /** Default: the findings. */
  query?: string;
}

export const findings = "SELECT CONCAT_WS(' / ', outcome, kind, id, name) FROM findings ORDER BY 1";

const unfreezeAll = `DELIMITER //
  FOR one IN (SELECT remedy FROM findings WHERE outcome = 'frozen') DO EXECUTE IMMEDIATE one.remedy; END FOR //
  DELIMITER ;`;

/** Returns the lines of the query. */
export async function safeguard(
  database: string,
  { restored = "DO 0", live = "DO 0", earlier, unfreeze, query = findings }: Case,
): Promise<string[]> {
  const files = [`${database}-prepare.sql`, `${database}-safeguard.sql`].filter(hasScript);
  const script = files.map(programText).join("");
  const tables = new Set([...script.matchAll(/^-- Tables: (.*)$/gm)].flatMap(([, line]) => line!.split(" ")));
  const fill = (name: string, release: string, rows: string) => {
    const schema = schemaOf(database, release);
    const copies = [...tables].map((table) => `CREATE TABLE \`${table}\` LIKE ${schema}.\`${table}\`;`);
    return `CREATE DATABASE ${name}; USE ${name}; ${copies.join("")} ${rows};`;
  };
  const output = await sql(`${drop}; SET sql_mode = '', NAMES utf8mb4;
    ${fill("live_restored", liveRelease, live)}
    CREATE TABLE restores SELECT 'earlier' AS name;
    CREATE TABLE findings (kind TEXT, id TEXT, remedy TEXT, name TEXT, owners TEXT,
      restore TEXT DEFAULT 'earlier', db TEXT DEFAULT 'test_restored', outcome TEXT DEFAULT 'frozen');
    ${earlier ? `INSERT findings (kind, id, remedy) VALUES ${earlier};` : ""}
    ${fill("test_restored", restoredRelease, restored)}
    SET @name = 'test_restored', @live = 'live_restored';
    ${programText("safeguard-procedures.sql").replaceAll(" genestack.", " live_restored.")}
    ${script.replaceAll(` ${database}.`, " live_restored.")}
    ${unfreeze ? unfreezeAll : ""}
    ${query}`);
  return output.split("\n").filter(Boolean);
}
