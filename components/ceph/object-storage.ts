import * as pulumi from "@pulumi/pulumi";
import { apiPorts } from "../../releases/services";
import { createCredentials, passwordKey } from "../infrastructure/credentials";
import { labelsOf } from "../infrastructure/labels";
import { objectStorageUser } from "../service/ceph-settings";
import { administrator, REGISTRATION, userOptions } from "../service/registration";
import { createScriptJob, type ScriptJobArgs } from "../service/script-job";
import type { IdentityService } from "../service/service";
import { serviceDomain, serviceProject } from "../service/shared-config";

interface ObjectStorageArgs extends ScriptJobArgs {
  keystone: IdentityService;
  region: string;
  /** URL of RADOS Gateway for clients. */
  url: string;
  /** Its URL for pods. Default: `url`. */
  internalUrl?: string;
}

/** Gives an existing RADOS Gateway a Keystone user, and adds its Swift and S3 APIs to the service catalog. */
export class ObjectStorage extends pulumi.ComponentResource {
  constructor(name: string, args: ObjectStorageArgs, opts?: pulumi.ComponentResourceOptions) {
    super("genestack:ceph:ObjectStorage", name, {}, opts);
    const { namespace, keystone } = args;
    const secretName = `${name}-keystone`;
    const labels = labelsOf(name, name, "keystone");
    const { secret, version } = createCredentials(
      secretName,
      { secretName, namespace, labels },
      { parent: this },
    );
    const job = {
      component: "register",
      script: "register.py",
      input: { file: REGISTRATION, content: registration(args) },
      env: [...administrator(keystone), { name: "PASSWORD", secret: secretName, key: passwordKey }],
      egress: [{ port: apiPorts.keystone, namespace }],
      secretVersions: { [secretName]: version },
    };
    const dependsOn = keystone.ready.apply((ready) => [...ready, secret]);
    createScriptJob(name, job, args, { parent: this, dependsOn });
    this.registerOutputs({});
  }
}

function registration({ region, url, internalUrl = url }: ObjectStorageArgs): object {
  const entry = (type: string, name: string, path = ""): object => ({
    type,
    name,
    // deregister.py recognizes the entries by it.
    description: `genestack:${objectStorageUser}`,
    endpoints: { public: new URL(url).origin + path, internal: new URL(internalUrl).origin + path },
  });
  return {
    region,
    domain: serviceDomain,
    roles: [],
    user_options: userOptions,
    // With `admin` it can read EC2 secrets, which it needs to verify chunked S3 uploads and to cache signatures.
    users: [
      { name: objectStorageUser, password: "PASSWORD", roles: ["admin", "service"], project: serviceProject },
    ],
    services: [
      entry("object-store", "swift", "/swift/v1/AUTH_%(project_id)s"),
      entry("object-store-s3", "s3"),
    ],
  };
}
