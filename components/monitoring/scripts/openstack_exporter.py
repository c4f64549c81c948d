"""Serves the results of SQL queries as metrics. They run on a timer, so scrapes put no load on the database.

Usage: openstack_exporter.py FILE    see openstack-exporter.ts; DATABASE_PASSWORD is set
"""

import json
import os
import pathlib
import signal
import sys
import time
from typing import Any

import prometheus_client
import pymysql
from prometheus_client.core import Metric

INTERVAL = 20
QUERY_SECONDS = 5
MAX_ROWS = 5000


class Snapshot:
    """The samples of one round of queries."""

    def __init__(self) -> None:
        self.metrics: dict[str, Metric] = {}

    def add(self, name: str, value: float, **labels: Any) -> None:
        name = f"openstack_{name}"
        metric = self.metrics.setdefault(name, Metric(name, "See docs/operate/monitoring.md.", "gauge"))
        metric.add_sample(name, {label: str(text) for label, text in labels.items()}, float(value))

    def collect(self) -> list[Metric]:
        return list(self.metrics.values())


def connect(database: dict[str, Any]) -> pymysql.Connection:
    return pymysql.connect(
        **database,
        password=os.environ["DATABASE_PASSWORD"],
        # An open transaction would block schema migrations.
        autocommit=True,
        init_command=f"SET max_statement_time = {QUERY_SECONDS}, sql_select_limit = {MAX_ROWS}",
        connect_timeout=QUERY_SECONDS,
        read_timeout=2 * QUERY_SECONDS,
        cursorclass=pymysql.cursors.DictCursor,
    )


def read(settings: dict[str, Any]) -> Snapshot:
    snapshot = Snapshot()
    for service, queries in settings["queries"].items():
        try:
            with connect(settings["database"]) as connection, connection.cursor() as cursor:
                for name, query in queries.items():
                    cursor.execute(query)
                    for row in cursor:
                        snapshot.add(name, service=service, **row)
            snapshot.add("query_success", True, service=service)
        except pymysql.Error as error:
            print(f"cannot query the database of {service}: {error}", flush=True)
            snapshot.add("query_success", False, service=service)
    return snapshot


def main(file: str) -> None:
    # The first process of a container has no default action.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    settings = json.loads(pathlib.Path(file).read_text())
    served = Snapshot()
    prometheus_client.REGISTRY.register(served)
    prometheus_client.start_http_server(settings["port"])
    while True:
        served.metrics = read(settings).metrics
        time.sleep(INTERVAL)


if __name__ == "__main__":
    main(*sys.argv[1:])
