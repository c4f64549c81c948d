import * as pulumi from "@pulumi/pulumi";
import { rulesOf } from "../service/egress";
import { createScriptJob, type ScriptJobArgs } from "../service/script-job";
import { cephPorts } from "../service/storage";
import { checkInput, type UsedPool } from "./pools";

interface CephCheckArgs extends ScriptJobArgs {
  pools: UsedPool[];
}

/** Tests Ceph's monitors, keys and pools from a pod. The machine that runs Pulumi often cannot reach them. */
export class CephCheck extends pulumi.ComponentResource {
  readonly ready: pulumi.Output<pulumi.Resource[]>;

  constructor(name: string, args: CephCheckArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:ceph:CephCheck", name, {}, opts);
    const { content, volumes } = checkInput(args.pools);
    const job = {
      component: "check",
      script: "ceph_check.py",
      input: { file: "pools.json", content },
      volumes,
      egress: cephPorts.flatMap(rulesOf),
    };
    this.ready = createScriptJob(name, job, args, { parent: this });
    this.registerOutputs({});
  }
}
