import assert from "node:assert/strict";
import { test } from "node:test";
import { programs, python, skip } from "./python";
import { SecretServer } from "./secret-server";

test(
  "a service's endpoint in its region is told by a Secret, over that of a former one",
  { skip },
  async () => {
    const secret = await SecretServer.start("nova-limits");
    secret.data = { endpoint_id: "b2xk" };
    const script = `
import sys
from types import SimpleNamespace as Record
sys.modules["administrator"] = Record(log=print)
sys.modules["identity"] = Record(Identity=None, Entity=None)
sys.path.insert(0, ${JSON.stringify(programs)})
import keys, limits
keys.kubernetes_api.ACCOUNT = ${JSON.stringify(secret.account)}
identity = Record(list=lambda kind, **wanted: [{"id": " ".join([kind, *wanted.values()])}])
limits.tell_endpoint(identity, "RegionOne", {"id": "compute"}, "nova-limits")`;
    const { code, stderr } = await python(["-c", script], {
      KUBERNETES_SERVICE_HOST: "127.0.0.1",
      KUBERNETES_SERVICE_PORT: `${secret.port}`,
    }).finally(() => secret.stop());
    assert.equal(code, 0, stderr);
    assert.equal(
      Buffer.from(secret.data.endpoint_id!, "base64").toString(),
      "endpoint compute internal RegionOne",
    );
  },
);
