import assert from "node:assert/strict";
import { test } from "node:test";
import { errorsIn, summaryIn } from "../../../local/diagnostics";

const output = `Updating (aio):

 ~  kubernetes:rabbitmq.com/v1beta1:RabbitmqCluster queue-rabbitmqcluster updating (6s) error: refused
Diagnostics:
  genestack:openstack:Cinder (cinder):
    warning: there is nothing to make volumes on

  pulumi:pulumi:Stack (genestack-aio):
    error: update failed

  kubernetes:rabbitmq.com/v1beta1:RabbitmqCluster (queue-rabbitmqcluster):
    warning: deprecated
    error: 1 error occurred:
    \t* RabbitmqCluster openstack/queue: its controller refuses this
    remedy: take back the setting

Resources:
    437 unchanged

Duration: 12s
`;

const error = `  kubernetes:rabbitmq.com/v1beta1:RabbitmqCluster (queue-rabbitmqcluster):
    error: 1 error occurred:
    \t* RabbitmqCluster openstack/queue: its controller refuses this
    remedy: take back the setting`;

test("of all that pulumi says the errors are found, with their resources", () => {
  assert.equal(errorsIn(output), error);
});

test("colours do not hide an error", () => {
  const coloured = output.replace("Diagnostics:", "\u001b[1mDiagnostics:\u001b[0m");
  assert.equal(errorsIn(coloured), error);
});

test("an output without diagnostics has no errors", () => {
  assert.equal(errorsIn("error: the stack is locked\n"), "");
});

test("The summary of an update has its warnings and counts, and not its preview or its steps", () => {
  const preview = "Previewing update (aio):\nResources:\n    ~ 1 to update\n\n";
  const end = "Diagnostics:\n  Stack:\n    warning: old\n\nResources:\n    ~ 1 updated\n\nDuration: 3s";
  assert.equal(summaryIn(`${preview}Updating (aio):\n ~ a step\n${end}\n\n`), end);
});
