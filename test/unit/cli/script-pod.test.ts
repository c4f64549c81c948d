import assert from "node:assert/strict";
import { test } from "node:test";
import { runScriptPod } from "../../../cli/script-pod";
import { calls, give, useStubs } from "./stubs";

useStubs();

const script = {
  name: "drain",
  image: "openstack",
  scripts: { "drain.py": "" },
  input: {},
  placement: {},
  gracePeriod: 1,
};

/** Each read of the pod gets the next of these phases, and the last one repeats. */
function givePhases(...phases) {
  give("phases", phases.join("\n"));
  give(
    "fault",
    `case "$*" in
      create*) cat >pod; exit ;;
      "get pods "*)
        phase=$(head -n "$(grep -c "get pods " calls)" phases | tail -n 1)
        [ $phase != outage ] || { echo "Unable to connect to the server" >&2; exit 1; }
        [ $phase = absent ] || sed 's/^{/{"status": {"phase": "'$phase'"},/' pod
        exit ;;
    esac`,
  );
}

test("A script continues through outages of the API server, and each line is printed once", async () => {
  givePhases("absent", "outage", "Running", "outage", "Succeeded");
  give("logs", "first\nsecond\n");
  const lines = [];
  assert.equal(await runScriptPod(script, (line) => lines.push(line)), true);
  assert.deepEqual(lines, ["first", "second"]);
});

test("Ctrl-C during an outage stops the script once the API server is back", async () => {
  givePhases("absent", "Running", "outage", "outage", "Running", "Running", "Running", "absent");
  give("logs", "first\n");
  const interrupt = () => process.listeners("SIGINT").at(-1)();
  await assert.rejects(runScriptPod(script, interrupt), /interrupted/);
  assert.match(calls(), /kubectl delete pod drain/);
});

test("An outage after the script's end does not fail the command", async () => {
  givePhases("absent", "Succeeded", "outage", "Succeeded");
  assert.equal(await runScriptPod(script, () => undefined), true);
  assert.match(calls(), /kubectl delete pod drain/);
});

test("An unreachable cluster fails before a pod is created", async () => {
  givePhases("outage", "absent");
  await assert.rejects(runScriptPod(script, assert.fail), /Unable to connect/);
  assert.doesNotMatch(calls(), /kubectl create/);
});
