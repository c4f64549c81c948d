"""Tells whether a restart would help a program that serves: it gives no response, although the database is reachable.

While the database is away, its requests wait for it, and a restart would only lose them.

Usage: answers.py PORT PATH DATABASE_HOST DATABASE_PORT
"""

import http.client
import socket
import sys


def answered(port: int, path: str) -> bool:
    """Whether the program of this pod answers at all: with an error as well, for that is no reason for a restart."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=10)
    try:
        connection.request("GET", path)
        connection.getresponse()
        return True
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def greets(host: str, port: int) -> bool:
    """Whether a database is there. It speaks first; a proxy without one accepts the connection, and says nothing."""
    try:
        with socket.create_connection((host, port), timeout=5) as connection:
            return connection.recv(1) != b""
    except OSError:
        return False


def main(port: str, path: str, database_host: str, database_port: str) -> None:
    if not answered(int(port), path) and greets(database_host, int(database_port)):
        sys.exit("no response, although the database is reachable")


if __name__ == "__main__":
    main(*sys.argv[1:])
