"""Purges the secrets that were deleted or have expired some days ago.

`barbican-db-manage clean --soft-delete-expired-secrets` marks an expired secret's payload as deleted anew on every run, and never
its consumers. Once the secret itself is old enough, their foreign keys fail the whole purge.

Usage: barbican_purge.py DAYS
"""

import datetime
import sys

import sqlalchemy
from barbican.model import clean, models, repositories
from oslo_utils import timeutils


def main(days: str) -> None:
    cutoff = timeutils.utcnow().replace(microsecond=0) - datetime.timedelta(days=int(days))
    # Rows that are marked now get this time, so the same run deletes them.
    timeutils.set_time_override(cutoff)
    repositories.setup_database_engine_and_factory()
    expired = sqlalchemy.select(models.Secret.id).where(models.Secret.expiration <= cutoff)
    consumer = models.SecretConsumerMetadatum
    repositories.get_session().query(consumer).filter(consumer.secret_id.in_(expired)).delete(synchronize_session=False)
    clean.soft_delete_expired_secrets(cutoff)
    clean.cleanup_all(cutoff)
    repositories.commit()


if __name__ == "__main__":
    main(*sys.argv[1:])
