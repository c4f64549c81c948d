import { before } from "node:test";
import { servicesOverlay } from "../../local/services-overlay";
import { up } from "../../local/up";
import { serviceNames } from "../../settings/schema";
import { testFiles } from "../support/nested-tests";

/* A new `aio` with all services and internal TLS. Each service's clients have their own options for the CA. */

before(async () => {
  const overlay = servicesOverlay(serviceNames, { "genestack:internalTls": true });
  Object.assign(process.env, await up({ stack: "aio", cluster: "local", overlay }));
});

testFiles(
  ["services/all", "services/catalog", "services/related", "e2e/1-instance", "e2e/1-verify"],
  "with internal TLS",
);
