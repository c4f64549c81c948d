"""Ironic's API, for uwsgi.

At 2024.1 some lists, such as that of deploy templates, run their query in a session that has ended. Each keeps a connection to
the database until Python collects garbage, and after a few of them all requests wait for one.
"""

from ironic.api import wsgi
from sqlalchemy import orm

application = wsgi.initialize_wsgi_app()

# It reads options when it is imported.
from ironic.db.sqlalchemy import api

paginate = api._paginate_query


def paginate_in_session(*args: object, **options: object) -> list:
    with api._session_for_read() as session:
        return paginate(*(arg.with_session(session) if isinstance(arg, orm.Query) else arg for arg in args), **options)


api._paginate_query = paginate_in_session
