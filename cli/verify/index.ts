import { messageOf, UserError } from "../../lib/error";
import { textOf } from "../../lib/text";
import { type JsonOption, parseTimeout, UsageError } from "../command";
import { adminPassword, discover } from "../discover";
import { paint, printJson } from "../output";
import { readScripts, runScriptPod } from "../script-pod";
import { readStatus, textOfStatus } from "../status";
import { warnOfUnfinishedRestore } from "../warnings";

interface VerifyOptions extends JsonOption {
  internal?: boolean;
  cacert?: string;
  flavor?: string;
  timeout?: string;
}

/** A line of the script's output. */
interface Step {
  step: string;
  result: "passed" | "failed" | "skipped";
  seconds: number;
  reason?: string;
}

const scripts = ["verify.py", "verify_report.py", "verify_project.py", "verify_scenario.py"];

export async function verify(options: VerifyOptions): Promise<number> {
  const { internal = false, flavor, json } = options;
  const timeout = parseTimeout(options.timeout ?? "300");
  const extraCas = options.cacert === undefined ? [] : readCertificates(options.cacert);
  await warnOfUnfinishedRestore();
  const { image, placement, cas, ...cloud } = await discover(internal);
  const pod = {
    name: "genestack-verify",
    image,
    placement,
    scripts: readScripts(__dirname, scripts),
    input: { ...cloud, cas: [...cas, ...extraCas], internal, flavor, timeout },
    env: [adminPassword],
    gracePeriod: 2 * timeout + 30,
  };
  const steps: Step[] = [];
  const passed = await runScriptPod(pod, (line) => {
    if (!line.startsWith('{"step"')) return console.error(line);
    const step = JSON.parse(line) as Step;
    steps.push(step);
    (json ? console.error : console.log)(stepText(step));
  });
  if (json) printJson({ passed, steps });
  if (passed) return 0;
  console.error(`\n${await readStatus().then(textOfStatus, messageOf)}\n`);
  const failed = steps.filter(({ result }) => result === "failed").map(({ step }) => step);
  throw new UserError("verification failed", {
    why: failed.join(", ") || "its pod ended early",
    remedy: "see docs/operate/verify.md",
  });
}

/** Only the certificates, in case the file also holds a key. They must fit into the pod's annotations. */
function readCertificates(file: string): string[] {
  const found = textOf(file).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g);
  if (found && found.length <= 50) return found;
  throw new UsageError(`--cacert: ${file} is not a PEM file with 1 to 50 certificates`, {
    remedy: "pass the certificate of the CA that signs the public endpoints",
  });
}

function stepText({ step, result, seconds, reason }: Step): string {
  const line = `${result.padEnd(8)}${seconds.toFixed(1).padStart(6)} s  ${step}${reason ? `: ${reason}` : ""}`;
  return result === "failed" ? paint("red", line) : line;
}
