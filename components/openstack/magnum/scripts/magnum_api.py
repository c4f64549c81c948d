"""Magnum's API, for uwsgi.

The list of cluster templates and the statistics run their query in a session that has ended. Each keeps a database connection
until Python collects garbage, and after two of them all requests wait for one.
"""

from collections.abc import Callable
from typing import Any

from magnum.api import app


def keep_sessions_open() -> None:
    # It needs the options that the application has loaded.
    from magnum.db.sqlalchemy import api

    def in_session(method: Callable) -> Callable:
        def wrapped(*args: Any, **options: Any) -> Any:
            with api._session_for_read():
                return method(*args, **options)

        return wrapped

    for name in "get_cluster_template_list", "get_cluster_stats":
        setattr(api.Connection, name, in_session(getattr(api.Connection, name)))


def build_wsgi_app() -> Any:
    application = app.build_wsgi_app()
    keep_sessions_open()
    return application
