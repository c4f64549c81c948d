import assert from "node:assert/strict";
import { test } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import type {} from "@pulumi/pulumi/runtime/state"; // its globals
import { warn } from "../../components/chart/warn";

/** What the engine is told while a program runs, with the URN that it is about. */
async function messages(program: () => Promise<void>): Promise<string[]> {
  const told: string[] = [];
  const log = (request: { getUrn(): string; getMessage(): string }, done: () => void) => {
    told.push(`${request.getUrn()} ${request.getMessage()}`.trim());
    done();
  };
  pulumi.runtime.isDryRun(); // makes the store whose kind is needed here
  const store = new (globalThis.globalStore.constructor as new () => any)();
  store.settings.engine = { log };
  await globalThis.asyncLocalStorage.run(store, program);
  return told;
}

const registeredAs = (urn: Promise<string>) => ({ urn: pulumi.output(urn) }) as pulumi.Resource;

test("an error is shown although a resource with a warning is never registered", async () => {
  const told = await messages(async () => {
    warn("deprecated", registeredAs(new Promise(() => {})));
    await pulumi.log.error("a rule is broken");
  });
  assert.deepEqual(told, ["a rule is broken"]);
});

test("a warning stands with its resource", async () => {
  const told = await messages(async () => {
    const resource = registeredAs(Promise.resolve("urn:glance"));
    warn("deprecated", resource);
    await new Promise((done) => resource.urn.apply(done));
    await pulumi.log.info("the end");
  });
  assert.deepEqual(told, ["urn:glance deprecated", "the end"]);
});
