"""Moves the files of servers between nodes, for nova-compute, which does it with ssh and scp.

Nodes know each other by a certificate, and do nothing for each other but make, write, read and remove what lies in the folder of
servers. Requests are those of WebDAV.

Usage: server_files.py serve ADDRESS
       server_files.py ssh -o OPTION HOST touch|rm|rm -rf|mkdir -p PATH     as Nova's SshDriver calls it:
       server_files.py scp [-C] -r FROM TO                                  nova/virt/libvirt/volume/remotefs.py
"""

import errno
import http.client
import http.server
import os
import pathlib
import shutil
import socket
import ssl
import sys
import urllib.parse
from collections.abc import Callable
from typing import BinaryIO

FOLDER = "/var/lib/nova/instances"
IDENTITY = os.environ.get("LIBVIRT_IDENTITY", "/node-certificates/libvirt")
# Beside that of libvirtd for TLS.
PORT = 16515
BLOCK = 2**20
# Seconds without a sign of the other side.
TIMEOUT = 60


def trust(purpose: int) -> ssl.SSLContext:
    """Whoever has the nodes' own certificate is a node; which one it is does not matter."""
    tls = ssl.SSLContext(purpose)
    tls.check_hostname = False
    tls.verify_mode = ssl.CERT_REQUIRED
    tls.load_verify_locations(f"{IDENTITY}-ca.crt")
    tls.load_cert_chain(f"{IDENTITY}.crt", f"{IDENTITY}.key")
    return tls


def copy(source: BinaryIO, target: BinaryIO, length: int) -> None:
    """Copies that many bytes; what is empty takes no room."""
    while length > 0:
        block = source.read(min(BLOCK, length))
        if not block:
            raise ConnectionError(errno.EPIPE, "the file ends early")
        length -= len(block)
        if block.count(0) == len(block):
            target.seek(len(block), os.SEEK_CUR)
        else:
            target.write(block)
    target.truncate()


class Node(http.server.BaseHTTPRequestHandler):
    """What the other nodes may ask for."""

    def do_MKCOL(self) -> None:
        self.work(lambda path: path.mkdir(parents=True, exist_ok=True))

    def do_DELETE(self) -> None:
        self.work(lambda path: shutil.rmtree(path) if path.is_dir() else path.unlink())

    def do_PUT(self) -> None:
        def write(path: pathlib.Path) -> None:
            with path.open("wb") as file:
                copy(self.rfile, file, int(self.headers["Content-Length"]))

        self.work(write)

    def do_GET(self) -> None:
        def read(path: pathlib.Path) -> None:
            with path.open("rb") as file:
                self.answer(200, "OK", os.fstat(file.fileno()).st_size)
                shutil.copyfileobj(file, self.wfile, BLOCK)

        self.work(read, answered=True)

    def work(self, action: Callable[[pathlib.Path], None], answered: bool = False) -> None:
        path = pathlib.Path(os.path.realpath(urllib.parse.unquote(self.path)))
        try:
            if pathlib.Path(os.path.realpath(FOLDER)) not in path.parents:
                raise PermissionError(errno.EPERM, "not in the instances directory")
            action(path)
        except OSError as error:
            self.answer(500, error.strerror or str(error))
        else:
            if not answered:
                self.answer(201, "Created")

    def answer(self, status: int, reason: str, length: int = 0) -> None:
        self.send_response(status, reason)
        self.send_header("Content-Length", str(length))
        self.end_headers()


class Server(http.server.ThreadingHTTPServer):
    def __init__(self, address: str):
        self.address_family = socket.AF_INET6 if ":" in address else socket.AF_INET
        super().__init__((address, PORT), Node)
        self.tls = trust(ssl.PROTOCOL_TLS_SERVER)

    def finish_request(self, request: socket.socket, client_address: tuple) -> None:
        """In the connection's own thread: who does not speak keeps nobody else waiting."""
        request.settimeout(TIMEOUT)
        with self.tls.wrap_socket(request, server_side=True) as connection:
            super().finish_request(connection, client_address)


def ask(host: str, method: str, path: str, body: BinaryIO | None = None) -> http.client.HTTPResponse:
    tls = trust(ssl.PROTOCOL_TLS_CLIENT)
    node = http.client.HTTPSConnection(host.strip("[]"), PORT, timeout=TIMEOUT, context=tls, blocksize=BLOCK)
    length = os.fstat(body.fileno()).st_size if body else 0
    node.request(method, urllib.parse.quote(path), body, {"Content-Length": str(length)})
    answer = node.getresponse()
    if answer.status >= 300:
        sys.exit(f"{host}: {method} {path}: {answer.reason}")
    return answer


def ssh(_option: str, _value: str, host: str, *command: str) -> None:
    *program, path = command
    ask(host, {"touch": "PUT", "mkdir -p": "MKCOL", "rm": "DELETE", "rm -rf": "DELETE"}[" ".join(program)], path)


def scp(*words: str) -> None:
    source, target = words[-2:]
    if source.startswith("/"):
        host, path = target.split(":/", 1)
        send(pathlib.Path(source), host, f"/{path}")
    else:
        host, path = source.split(":/", 1)
        fetch(host, f"/{path}", pathlib.Path(target))


def send(source: pathlib.Path, host: str, target: str) -> None:
    """A file becomes the target; a folder, which Nova copies into one that is there, comes to lie in it."""
    if source.is_dir():
        folder = f"{target}/{source.name}"
        ask(host, "MKCOL", folder)
        for entry in source.iterdir():
            send(entry, host, folder if entry.is_dir() else f"{folder}/{entry.name}")
    else:
        with source.open("rb") as file:
            ask(host, "PUT", target, file)


def fetch(host: str, source: str, target: pathlib.Path) -> None:
    """A file, which becomes the target, or comes to lie in it."""
    answer = ask(host, "GET", source)
    with (target / pathlib.Path(source).name if target.is_dir() else target).open("wb") as file:
        copy(answer, file, answer.length or 0)


def main(action: str, *words: str) -> None:
    if action == "serve":
        Server(*words).serve_forever()
    else:
        {"ssh": ssh, "scp": scp}[action](*words)


if __name__ == "__main__":
    main(*sys.argv[1:])
