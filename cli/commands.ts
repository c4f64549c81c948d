import type { Command } from "./command";
import { backup } from "./backup";
import { check } from "./check";
import { config } from "./config";
import { history } from "./history";
import { images } from "./images";
import { local } from "./local";
import { orphans } from "./orphans";
import { plan } from "./plan";
import { restore } from "./restore";
import { rollback } from "./rollback";
import { upgrade } from "./upgrade";
import { versions } from "./versions";

/** All that the command line knows. */
export const genestack: Command = {
  summary: "commands for those who run or change a cloud",
  help: "usage: genestack COMMAND ...",
  commands: {
    backup,
    check,
    config,
    history,
    images,
    local,
    orphans,
    plan,
    restore,
    rollback,
    upgrade,
    versions,
  },
};
