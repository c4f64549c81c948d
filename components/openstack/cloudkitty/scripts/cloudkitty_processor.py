"""Runs cloudkitty-processor, which rates a new project from its first resource on, and each period once.

By itself it begins with the first of the month, and asks Gnocchi for every metric in each empty period since then: thousands of
requests for each project, during which no other one is rated.

It also commits a period's frames one by one, and the project's state last. After a stop in between, or a restore of such a moment,
it would add the same frames again.
"""

import datetime

from cloudkitty import service
from cloudkitty.cli.processor import main
from oslo_config import cfg

# Modules read options when they are imported.
service.prepare_service()

from cloudkitty import db, orchestrator
from cloudkitty.storage.v1.sqlalchemy import SQLAlchemyStorage
from cloudkitty.utils import tz

Processor = orchestrator.CloudKittyProcessor
process_scope = Processor.process_scope
dispatch = SQLAlchemyStorage._dispatch


def skip_empty_periods(processor: Processor, scope: str) -> None:
    query = {"=": {cfg.CONF.fetcher_gnocchi.scope_attribute: scope}}
    month = tz.get_month_start()
    period = datetime.timedelta(seconds=cfg.CONF.collect.period)
    for first in processor.fetcher._conn.resource.search(query=query, sorts=["started_at:asc"], limit=1):
        empty = (tz.dt_from_iso(first["started_at"]) - month) // period
        if empty > 0:
            processor._state.set_last_processed_timestamp(scope, month + (empty - 1) * period)


def process_from_first_resource(processor: Processor, scope: str) -> None:
    # Its subclass rates again, from the time that it is told.
    applies = type(processor) is Processor and cfg.CONF.fetcher.backend == "gnocchi"
    if applies and not processor._state.get_last_processed_timestamp(scope):
        skip_empty_periods(processor, scope)
    process_scope(processor, scope)


def replace_frames(storage: SQLAlchemyStorage, usage: dict, scope: str) -> None:
    with db.session_for_write() as session:
        session.query(storage.frame_model).filter_by(tenant_id=scope, begin=storage.usage_start_dt[scope]).delete()
    dispatch(storage, usage, scope)


Processor.process_scope = process_from_first_resource
SQLAlchemyStorage._dispatch = replace_frames
# main() would load the configuration a second time.
service.prepare_service = lambda: None
main()
