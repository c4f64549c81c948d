import assert from "node:assert/strict";
import { test } from "node:test";
import { skip } from "./python";
import { withStubs } from "./stubs";

test(
  "Default quotas follow the options, except one from the API and those of other classes",
  { skip },
  async () => {
    const code = `
import os, sqlite3
database = sqlite3.connect(":memory:")
database.executescript("""
CREATE TABLE quota_classes (class_name, resource, hard_limit, updated_at, deleted DEFAULT 0);
INSERT INTO quota_classes (class_name, resource, hard_limit, updated_at) VALUES
  ('default', 'volumes', 50, NULL), ('default', 'gigabytes', 7, '2027-01-01'), ('gold', 'volumes', 99, NULL);
""")
sqlalchemy = sys.modules["sqlalchemy"]
sqlalchemy.text = str
sqlalchemy.create_engine().begin.return_value = database
os.environ["OS_DATABASE__CONNECTION"] = ""
import default_quotas
limits = []
for value in (20, 10):
    default_quotas.quota.CONF = dict.fromkeys(default_quotas.OPTIONS.values(), value)
    default_quotas.main()
    limits.append([limit for (limit,) in database.execute("SELECT hard_limit FROM quota_classes")])
print(json.dumps(limits))`;
    assert.deepEqual(await withStubs(["cinder", "cinder_database", "sqlalchemy"], code), [
      [20, 7, 99],
      [10, 7, 99],
    ]);
  },
);
