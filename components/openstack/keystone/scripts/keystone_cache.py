"""Makes python-memcached log in to the token cache.

The option [cache] proxies names a class of this module, so that the API and every keystone-manage command import it.
"""

import socket

import memcache
from cache_login import log_in
from dogpile.cache.proxy import ProxyBackend

get_socket = memcache._Host._get_socket


def get_logged_in_socket(host: memcache._Host) -> socket.socket | None:
    previous = host.socket
    connection = get_socket(host)
    if connection is None or connection is previous:
        return connection
    try:
        host.socket = log_in(connection, host.ip)
    except OSError as error:
        host.mark_dead(f"login: {error}")
    return host.socket


memcache._Host._get_socket = get_logged_in_socket


class Login(ProxyBackend):
    """Passes every call on."""
