import { rootSql } from "../../components/live/sql";
import { connect } from "../../lib/kube/client";
import { project } from "../../lib/paths";
import { duration } from "../../lib/progress";
import { run } from "../../lib/run";
import type { Figures } from "./figures";

/** A gigabyte of text that is half as long when it is compressed, as ids are, for the table of that number. */
const fill = (number: number) => `
  CREATE DATABASE IF NOT EXISTS bench;
  USE bench;
  CREATE TABLE filling_${number} (id INT PRIMARY KEY, content VARCHAR(1000) CHARACTER SET ascii) ENGINE=InnoDB;
  INSERT INTO filling_${number} SELECT seq, HEX(RANDOM_BYTES(500)) FROM seq_1_to_1000000;`;

/** What a restore point costs: of the cloud as it is, and with 1 and 10 GB more. */
export async function measureBackup(figures: Figures, env: Record<string, string>): Promise<void> {
  const backup = async (what: string) => {
    const start = Date.now();
    const said = await run("genestack", ["backup"], { cwd: project, env });
    figures.push([what, `${duration(start)}, ${/[\d.]+ MB/.exec(said)?.[0]}`]);
  };
  const sql = (statement: string) => rootSql(connect(), statement, { env });
  await backup("genestack backup");
  let filled = 0;
  for (const gigabytes of [1, 10]) {
    while (filled < gigabytes) await sql(fill(++filled));
    await backup(`genestack backup, with ${gigabytes} GB more in the databases`);
  }
  await sql("DROP DATABASE bench");
}
