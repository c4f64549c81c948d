import assert from "node:assert/strict";
import { test } from "node:test";
import { run } from "../../lib/run";
import { pythonOf } from "../../local/catalogue/environments";
import { catalogue } from "../../releases/catalogue/catalogue";
import { programs } from "../unit/scripts/python";

/* glance_s3.py and cinder_backup.py on the released drivers, with fake storage. */

const s3Store = `
import hashlib, io, json, time
from unittest.mock import MagicMock
import glance_s3
from glance_store._drivers import s3

class Client:
    def __init__(self, loses):
        self.parts, self.loses = {}, loses
    def put_object(self, Body, **_):
        self.stored = Body
    def create_multipart_upload(self, **_):
        return {"UploadId": "1"}
    def upload_part(self, Body, PartNumber, **_):
        time.sleep(0.002)
        if PartNumber == self.loses: raise ConnectionError()
        self.parts[PartNumber] = Body.read()
        return {"ETag": "tag"}
    def complete_multipart_upload(self, MultipartUpload, **_):
        self.stored = b"".join(self.parts[part["PartNumber"]] for part in MultipartUpload["Parts"])
    def abort_multipart_upload(self, **_):
        pass

def upload(size, loses=None):
    """Returns the most bytes that were read and not sent yet."""
    client, data, backlog = Client(loses), hashlib.shake_128().digest(size), [0]
    class Source(io.BytesIO):
        def read(self, size):
            backlog.append(self.tell() - sum(map(len, list(client.parts.values()))))
            return super().read(size)
    store = s3.Store.__new__(s3.Store)
    vars(store).update(WRITE_CHUNKSIZE=500, s3_store_large_object_chunk_size=1000, s3_store_thread_pools=2, backend_group="s3")
    _, length, _, digest, _ = store._add_singlepart(
        s3_client=client, image_file=Source(data), bucket="b", key="k", loc=MagicMock(), hashing_algo="sha256", verifier=None,
        **({"image_size": 0} if hasattr(s3, "futures") else {}))
    assert (client.stored, length, digest) == (data, size, hashlib.sha256(data).hexdigest())
    return max(backlog)
`;

const s3Clients = `
import json
from types import SimpleNamespace
from unittest.mock import patch
import boto3.session
sessions = patch("boto3.session.Session", wraps=boto3.session.Session).start()
import glance_s3
from glance_store._drivers import s3

def client_for(host, secret):
    store = s3.Store.__new__(s3.Store)
    options = {"s3_store_host": host, "s3_store_bucket_url_format": "path", "s3_store_cacert": ""}
    vars(store).update(_option_get=options.get, region_name="one", access_key="id", secret_key=secret, bucket="b", scheme="s3")
    client, _, _ = store._operation_set(SimpleNamespace(accesskey="id", secretkey=secret, bucket="b", key="k", scheme="s3"))
    return [client.meta.endpoint_url, client._request_signer._credentials.secret_key]
`;

const backupDriver = `
import io, json, sys
from unittest.mock import MagicMock, patch
from cinder import objects
objects.register_all()
import cinder.common.config
import cinder_backup
from cinder.backup.drivers.posix import PosixBackupDriver
patch("cinder.db.base.Base.__init__", return_value=None).start()

def block_size(gibibytes, parent=None, chunk=128 << 20):
    """Backs up an empty file, and returns the block size that is stored with the hashes."""
    driver = PosixBackupDriver(MagicMock(), backup_path="unused")
    driver.chunk_size_bytes, driver.enable_progress_timer = chunk, False
    for name in ["db", "put_container", "get_object_reader", "get_object_writer", "_send_progress_end", "_write_metadata"]:
        setattr(driver, name, MagicMock())
    driver.db.volume_get.return_value = {"size": gibibytes}
    driver.get_object_reader().__enter__().read.return_value = json.dumps({"chunk_size": parent, "sha256s": []}).encode()
    backup = MagicMock(size=gibibytes, parent_id=parent)
    backup.__getitem__.return_value = "name"
    for name in ["id", "volume_id", "display_name", "display_description", "created_at", "container"]:
        setattr(backup, name, "name")
    with patch.object(objects.Backup, "get_by_id", return_value=backup):
        driver.backup(backup, io.BytesIO(), backup_metadata=False)
    return json.loads(driver.get_object_writer().__enter__().write.call_args[0][0])["chunk_size"]
`;

for (const release of catalogue.service("keystone")!.releases) {
  const evaluate = async (script: string, expression: string) => {
    const args = ["-B", "-c", `${script}\nprint(json.dumps(${expression}))`];
    return JSON.parse(await run(await pythonOf(release), args, { env: { PYTHONPATH: programs } }));
  };

  test(`${release}: Glance streams an upload of unknown size to S3`, async () => {
    const backlogs = await evaluate(s3Store, "[upload(size) for size in (0, 1, 500, 501, 1000, 100_001)]");
    assert.ok(Math.max(...backlogs) <= 5000, `${backlogs}`);
  });

  test(`${release}: an upload that loses a part fails`, async () => {
    await assert.rejects(evaluate(s3Store, "upload(5000, loses=3)"), /Failed to add image object to S3/);
  });

  test(`${release}: Glance creates one boto3 session for each pair of keys`, async () => {
    const stores = [
      ["http://a.test", "old"],
      ["http://b.test", "old"],
      ["http://a.test", "new"],
      ["http://a.test", "old"],
    ];
    const clients = `[client_for(*store) for store in ${JSON.stringify(stores)}]`;
    assert.deepEqual(await evaluate(s3Clients, `[${clients}, sessions.call_count]`), [stores, 2]);
  });

  test(`${release}: the blocks of a volume backup grow with the volume, and match its parent's`, async () => {
    const cases =
      "(8,), (9,), (512,), (512, 32768), (8, 65536), (4096, None, 50 << 20), (8, 16 << 20, 50 << 20)";
    const sizes = await evaluate(backupDriver, `[block_size(*case) >> 10 for case in (${cases})]`);
    assert.deepEqual(sizes, [32, 64, 2048, 32, 64, 16384, 16384]);
  });

  test(`${release}: a volume backup counts once towards backup_max_operations`, async () => {
    const transfer = `${backupDriver}
manager = MagicMock()
with patch("cinder.backup.manager.volume_utils"), patch("cinder.backup.manager.objects"):
    cinder_backup.BackupManager.continue_backup(manager, MagicMock(), MagicMock(), MagicMock())`;
    assert.equal(await evaluate(transfer, "manager._semaphore.__enter__.call_count"), 1);
  });
}
