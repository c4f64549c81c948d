"""Logs connections in to the token cache, because neither python-memcached nor pymemcache can send a password.

The environment has the DNS name of the cache's Service (TOKEN_CACHE), the password (TOKEN_CACHE_PASSWORD) and, with TLS, the
file of the CA (TOKEN_CACHE_CA). The protocol is under "Authentication" in
https://github.com/memcached/memcached/blob/1.6.38/doc/protocol.txt
"""

import os
import socket
import ssl


def log_in(connection: socket.socket, host: str) -> socket.socket:
    """Returns the connection to use from now on, which is the same one for a host of any other cache. Raises OSError."""
    service = host.partition(".")[2]
    if service != os.environ.get("TOKEN_CACHE"):
        return connection
    # Otherwise the login would wait 40 ms for the acknowledgment of the TLS handshake.
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if ca_file := os.environ.get("TOKEN_CACHE_CA"):
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(ca_file)
        connection = context.wrap_socket(connection, server_hostname=service)
    credentials = f"client {os.environ['TOKEN_CACHE_PASSWORD']}".encode()
    connection.sendall(b"set login 0 0 %d\r\n%s\r\n" % (len(credentials), credentials))
    with connection.makefile("rb") as responses:
        response = responses.readline()
    if response != b"STORED\r\n":
        connection.close()
        raise ConnectionError(f"memcached at {host} refused the login: {response!r}")
    return connection
