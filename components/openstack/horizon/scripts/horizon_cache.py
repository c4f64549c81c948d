"""Django's memcached backend, with connections that log in to the token cache."""

from typing import Any

import pymemcache
from cache_login import log_in
from django.core.cache.backends.memcached import PyMemcacheCache


class Client(pymemcache.Client):
    sock: Any

    def _connect(self) -> None:
        super()._connect()
        # After a failed login, the next command must connect again.
        connection, self.sock = self.sock, None
        self.sock = log_in(connection, self.server[0])


class HashClient(pymemcache.HashClient):
    client_class = Client


class TokenCache(PyMemcacheCache):
    def __init__(self, server: list[str], params: dict[str, Any]) -> None:
        super().__init__(server, params)
        self._class = HashClient
