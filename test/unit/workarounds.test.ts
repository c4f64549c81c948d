import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { sharedWorkarounds } from "../../components/service/workarounds";
import { project } from "../../lib/paths";
import { services } from "../../settings/services";

test("Every declared workaround has its script beside the declaration", () => {
  const paths = [
    ...sharedWorkarounds.map(({ script }) => `service/scripts/${script}`),
    ...services.flatMap(({ name, upstream: { workarounds = [] } }) =>
      workarounds.map(({ script }) => `openstack/${name}/scripts/${script}`),
    ),
  ];
  assert.ok(paths.length > 40);
  assert.deepEqual(
    paths.filter((path) => !existsSync(join(project, "components", path))),
    [],
  );
});
