import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { step } from "../../lib/progress";
import { trustVariables } from "../authorities";
import { exclusively } from "../exclusive";
import { type Cloud, connect } from "./cloud";
import { tempestConf } from "./configuration";
import { readExcludes } from "./excludes";
import { type Facts, observe } from "./facts";
import { tempest } from "./install";
import { explanation, type SetReport, shortcomings, table } from "./report";
import { prepareResources } from "./resources";
import { runSet } from "./run";
import { serveImage } from "./serve";
import { allSets, chooseSets } from "./sets";
import { listTests, results, writeConfiguration } from "./workspace";

/** The recipe of `make tempest`: runs sets of tests against the running cloud; exits with 1 if one is not met. */
export function testCloud(asked: string[]): Promise<void> {
  return exclusively("make tempest", async () => {
    // Some plugins ask Keystone before they have read a configuration.
    Object.assign(process.env, trustVariables());
    const bin = await tempest();
    const cloud = await connect();
    const served = await serveImage(cloud.credentials.auth.auth_url);
    try {
      const facts = await step("configure Tempest from the cloud", () => configure(bin, cloud, served?.url));
      report(await runSets(bin, asked, cloud, facts));
    } finally {
      served?.close();
    }
  });
}

async function configure(bin: string, cloud: Cloud, imageUrl: string | undefined): Promise<Facts> {
  const facts = await observe(cloud);
  const resources = { ...(await prepareResources(cloud, facts)), imageUrl };
  await writeConfiguration(bin, tempestConf(cloud, facts, resources));
  return facts;
}

async function runSets(
  bin: string,
  asked: string[],
  cloud: Cloud,
  { serversBoot }: Facts,
): Promise<SetReport[]> {
  const tests = await listTests(bin);
  const inSets = tests.filter((test) => allSets.some(({ pattern }) => pattern.test(test)));
  const excludes = readExcludes(inSets, serversBoot);
  const reports: SetReport[] = [];
  for (const set of chooseSets(asked, tests, Object.keys(cloud.endpoints)))
    reports.push(await runSet(bin, set, tests, excludes));
  return reports;
}

function report(reports: SetReport[]): void {
  const text = `${reports.map(explanation).join("\n\n")}\n\n${table(reports)}`;
  writeFileSync(join(results, "report.txt"), `${text}\n`);
  console.log(`\n${text}\n\nTracebacks and logs: ${results}`);
  if (reports.some((one) => shortcomings(one).length > 0)) process.exitCode = 1;
}
