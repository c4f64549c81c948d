import { readFileSync } from "node:fs";
import { join } from "node:path";
import { kubectlWith } from "../../components/cluster/kubectl";
import { programText } from "../../components/service/program";
import { UserError } from "../../lib/error";
import { textOf } from "../../lib/text";
import { type JsonOption, UsageError } from "../command";
import { paint, printJson } from "../output";
import { runScriptPod } from "../script-pod";
import { discover } from "./discover";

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
  const timeout = parseTimeout(options.timeout);
  const extraCas = options.cacert === undefined ? [] : readCertificates(options.cacert);
  // Reports a missing kubeconfig or an unreachable cluster, with its fix.
  await kubectlWith([], 30)("get", "--raw=/version");
  const { image, placement, cas, ...cloud } = await discover(internal);
  const pod = {
    name: "genestack-verify",
    image,
    placement,
    scripts: {
      ...Object.fromEntries(scripts.map((file) => [file, readFileSync(join(__dirname, file), "utf8")])),
      "cloud_apis.py": programText("cloud_apis.py"),
    },
    input: { ...cloud, cas: [...cas, ...extraCas], internal, flavor, timeout },
    env: [
      { name: "ADMIN_PASSWORD", valueFrom: { secretKeyRef: { name: "keystone-admin", key: "password" } } },
    ],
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
  const failed = steps.filter(({ result }) => result === "failed").map(({ step }) => step);
  throw new UserError("verification failed", {
    why: failed.join(", ") || "its pod ended early",
    remedy: "see docs/verify.md",
  });
}

function parseTimeout(text = "300"): number {
  if (/^[1-9]\d{0,3}$/.test(text)) return Number(text);
  throw new UsageError(`--timeout is "${text}"`, { remedy: "pass a number of seconds from 1 to 9999" });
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
