"""Zaqar's API, for uwsgi. By itself it answers 503 to the first page of a list with claimed messages."""

import typing

from zaqar.storage.redis.messages import MessageController
from zaqar.transport.wsgi.app import application

__all__ = ["application"]

list_messages = MessageController._list


def list_with_marker(
    self: MessageController, queue: str, project: str | None = None, marker: str | None = None, *args: object, **options: object
) -> typing.Iterator:
    """It passes the marker on to the client of Redis, which refuses None."""
    return list_messages(self, queue, project, marker or "", *args, **options)


MessageController._list = list_with_marker
