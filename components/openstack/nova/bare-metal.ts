import { type Config, config } from "../../../releases/catalogue/types";
import { untilListening } from "../../service/await-connections";
import { environmentName } from "../../service/configuration";
import type { ServiceDescription } from "../../service/description";
import { serviceLogin } from "../../service/shared-config";
import { novaCompute } from "./compute";

const file = "nova-ironic.conf";

/** Ironic's API. */
const port = 6385;

/** By which Nova hands out the machines of Ironic: a nova-compute for all of them, with a file of its own. */
export const bareMetal = (region: string, keystoneUrl: string) =>
  ({
    workloads: {
      "compute-ironic": novaCompute([file], {
        // Two would both think that all machines are theirs.
        ...{ kind: "StatefulSet", scales: false, maxUnavailable: undefined },
        env: [
          { name: environmentName("DEFAULT", "host"), field: "metadata.name" },
          { name: environmentName("ironic", "password"), secret: "nova-keystone", key: "password" },
        ],
        // It gives up where Ironic does not answer, which is made after Nova.
        init: { ironic: { command: untilListening("ironic-api", port) } },
      }),
    },
    overlays: {
      [file]: config("nova", {
        "nova.conf": {
          DEFAULT: { compute_driver: "ironic.IronicDriver" },
          ironic: {
            ...serviceLogin("nova", { internalUrl: keystoneUrl }),
            ...{ region_name: region, valid_interfaces: ["internal"] },
          },
        },
      })["nova.conf"],
    },
    calls: ["ironic" as const],
  }) satisfies Partial<ServiceDescription<Config<"nova">>>;
