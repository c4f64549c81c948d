"""gnocchi-upgrade, which also succeeds if its S3 bucket exists. Most stores then answer with an error that Gnocchi does not expect.

Usage: gnocchi_upgrade.py [OPTION...]
"""

import contextlib
import typing

from gnocchi.cli import manage
from gnocchi.common import s3

create_bucket = s3.create_bucket


def ensure_bucket(client: typing.Any, name: str, region: str | None) -> None:
    with contextlib.suppress(client.exceptions.BucketAlreadyOwnedByYou):
        create_bucket(client, name, region)


if __name__ == "__main__":
    s3.create_bucket = ensure_bucket
    manage.upgrade()
