import { existsSync, renameSync } from "node:fs";
import { UserError } from "../lib/error";
import { state } from "../lib/paths";
import { destroyCluster } from "./down";
import { exclusively } from "./exclusive";
import { stopCluster } from "./node";
import { forgetSalts } from "./stack";
import { prepareTools } from "./up";

const aside = `${state}.aside`;
const command = "make test or make bench";
const recovery = `make destroy && mv ${aside} ${state}`;

/** For work on a cluster that starts from nothing. One that is there is stopped meanwhile, and its data comes back afterwards. */
export async function withEmptyCluster<T>(work: () => Promise<T>): Promise<T> {
  await exclusively(command, setAside);
  try {
    return await work();
  } finally {
    await exclusively(command, bringBack).finally(() => {
      if (existsSync(aside)) console.error(`your previous cluster is still set aside\n  fix: ${recovery}`);
    });
  }
}

async function setAside(): Promise<void> {
  if (existsSync(aside))
    throw new UserError(`${aside} holds the data of a cluster that an earlier benchmark or test set aside`, {
      remedy: recovery,
    });
  await stopCluster();
  await forgetSalts();
  renameSync(state, aside);
}

async function bringBack(): Promise<void> {
  await destroyCluster();
  renameSync(aside, state);
  await prepareTools();
  console.log("  your previous cluster is back, and stopped; make up starts it");
}
