import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

const modules = ["magnum.common", "magnum.conductor.handlers.cluster_conductor"];

const labelsOf = (provider: string, cluster: object, template: object) =>
  withStubs(
    modules,
    `
import magnum_conductor
from magnum.conductor import utils
class Handler:
    def cluster_create(self, context, cluster, node_count):
        print(json.dumps(cluster.labels))
sys.modules["magnum.conductor.handlers.cluster_conductor"].Handler = Handler
utils.retrieve_cluster_template.return_value.labels = ${JSON.stringify(template)}
magnum_conductor.label_new_clusters("${provider}")
Handler().cluster_create(None, cluster=MagicMock(labels=${JSON.stringify(cluster)}), node_count=1)
`,
  );

test("A new cluster gets the cloud's provider, and with OVN its only algorithm", { skip }, async () => {
  const ovn = { octavia_provider: "ovn", octavia_lb_algorithm: "SOURCE_IP_PORT" };
  assert.deepEqual(await labelsOf("ovn", { kube_tag: "v1" }, {}), { kube_tag: "v1", ...ovn });
  assert.deepEqual(await labelsOf("amphora", {}, {}), { octavia_provider: "amphora" });
  assert.deepEqual(await labelsOf("amphora", { octavia_provider: "ovn" }, {}), ovn);
});

test("Labels of the cluster win over its template's, and these over the default", { skip }, async () => {
  const [own, template] = [{ octavia_provider: "f5" }, { octavia_provider: "amphora" }];
  assert.deepEqual(await labelsOf("ovn", {}, template), template);
  assert.deepEqual(await labelsOf("ovn", own, template), own);
});

test("Only the gateway's CA file may be missing, and it is read once it appears", { skip }, async () => {
  const found = await withStubs(
    modules,
    `
import pathlib, tempfile, magnum_conductor
from magnum.common import utils
with tempfile.TemporaryDirectory() as folder:
    configured = pathlib.Path(folder, "ca.crt")
    utils.get_openstack_ca = lambda: configured.read_text()
    magnum_conductor.tolerate_missing_ca(str(configured))
    found = [utils.get_openstack_ca()]
    configured.write_text("PEM")
    found.append(utils.get_openstack_ca())
    configured = pathlib.Path(folder, "typo.crt")
    try:
        utils.get_openstack_ca()
    except FileNotFoundError:
        found.append("raised")
print(json.dumps(found))
`,
  );
  assert.deepEqual(found, ["", "PEM", "raised"]);
});
