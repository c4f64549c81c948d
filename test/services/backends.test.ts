import assert from "node:assert/strict";
import { test } from "node:test";
import { backendFindings } from "../../components/checks/backends";
import { kubectl } from "../../lib/kube/client";
import { services } from "../../settings/services";

for (const { name, backends } of services.filter(({ backends }) => backends))
  test(`The preflight check can count the resources on ${name}'s backends`, async () => {
    const queries: string[] = [];
    const recording = async (args: string[]) => {
      const output = await kubectl(args);
      if (args[0] === "exec") queries.push(args.at(-1)!);
      return output;
    };
    // Nothing is rendered, so every backend would be removed. Without `partOf`, shares are counted too.
    const kinds = backends!.kinds.map((facts) => ({
      ...facts,
      enabled: (files) => facts.enabled(files).map((backend) => ({ ...backend, partOf: undefined })),
    }));
    const findings = await backendFindings(name, { ...backends!, kinds }, [], recording);
    assert.deepEqual(queries.sort(), kinds.map(({ usage }) => usage).sort(), JSON.stringify(findings));
  });
