"""Makes Glance's S3 store stream its uploads, and reuse its boto3 sessions.

The store holds a whole image in memory unless it knows the size beforehand, which it does not for chunked uploads, such as
those of the openstack client and Nova's snapshots. Since glance_store 5.2, it also queues all parts that S3 has not taken yet.

Usage: glance_s3.py GLANCE-API OPTION...    under uWSGI, the application is glance_s3:load
"""

import functools
import itertools
import runpy
import sys
from types import SimpleNamespace
from typing import Any

import wrapt


def upload_in_parts(s3: Any) -> None:
    add_whole = s3.Store._add_singlepart

    def add(store: Any, *, image_file: Any, **arguments: Any) -> Any:
        chunks = iter(s3.utils.chunkreadable(image_file, store.WRITE_CHUNKSIZE))
        head = list(itertools.islice(chunks, 2))
        # S3 refuses a multipart upload without parts.
        if len(head) < 2:
            return add_whole(store, image_file=head, **arguments)
        return store._add_multipart(image_file=itertools.chain(head, chunks), **{"image_size": 0, **arguments})

    s3.Store._add_singlepart = add


def fail_on_lost_parts(s3: Any) -> None:
    """Upstream catches only S3's error responses. After a connection error, it would complete the image without that part."""
    upload = s3.run_upload

    def run_upload(client: Any, bucket: str, key: str, part: Any) -> None:
        try:
            upload(client, bucket, key, part)
        except Exception:
            part.success = False
            raise

    s3.run_upload = run_upload


def bound_queue(s3: Any) -> None:
    # Not before eventlet has patched the standard library.
    import threading

    class BoundedExecutor(s3.futures.ThreadPoolExecutor):
        def __init__(self, max_workers: int) -> None:
            super().__init__(max_workers)
            self.idle = threading.Semaphore(max_workers)

        def submit(self, *arguments: Any) -> Any:
            self.idle.acquire()
            future = super().submit(*arguments)
            future.add_done_callback(lambda _: self.idle.release())
            return future

    s3.futures = SimpleNamespace(ThreadPoolExecutor=BoundedExecutor, wait=s3.futures.wait)


def reuse_sessions(s3: Any) -> None:
    """A new session parses boto3's API models again, which blocks the worker for each upload, download and deletion."""
    # Not before eventlet has patched the standard library.
    import threading

    create = s3.Store._create_s3_client
    lock = threading.Lock()

    def create_client(*arguments: Any) -> Any:
        # Clients are thread-safe, but sessions are not.
        with lock:
            return create(*arguments)

    s3.Store._create_s3_client = create_client
    # One per pair of keys. An image's location can still have the keys from before a rotation.
    s3.boto_session = SimpleNamespace(Session=functools.lru_cache(maxsize=4)(s3.boto_session.Session))


@wrapt.when_imported("glance_store._drivers.s3")
def patch(s3: Any) -> None:
    upload_in_parts(s3)
    fail_on_lost_parts(s3)
    # Without boto3, the store reports that itself.
    if s3.boto_session:
        reuse_sessions(s3)
    if hasattr(s3, "futures"):
        bound_queue(s3)


def load() -> Any:
    from glance.wsgi.api import application

    return application


if __name__ == "__main__":
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
