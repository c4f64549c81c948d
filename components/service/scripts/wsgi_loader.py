"""Loads an API under uWSGI, and gives it chunked request bodies as if they had a Content-Length.

uWSGI passes an empty body for `Transfer-Encoding: chunked`. Decoding the stream is not enough: many APIs, such as Nova's,
Heat's and those built on WSME, ignore a body without CONTENT_LENGTH, so the body is read to its end first.

Usage: uwsgi --wsgi-file=wsgi_loader.py --set=application=APPLICATION
       APPLICATION is MODULE:FUNCTION (a factory), MODULE:VARIABLE= (the application) or config:FILE (a paste pipeline)
       --set=load-policies=MODULE:FUNCTION is called before the first request
       --set=reads-chunks=true is for an application that streams chunked binary uploads from uWSGI itself
"""

import importlib
import os
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from typing import IO, Any

import uwsgi

# Not through PYTHONPATH, which a site's image or patch may set.
sys.path.insert(0, os.path.dirname(__file__))

import auth_middleware  # noqa: F401

Environ = dict[str, Any]
Application = Callable[[Environ, Callable[..., Any]], Iterable[bytes]]

# Bytes. A larger body is spooled to /tmp.
IN_MEMORY = 1 << 20
# Bytes. The body is stored before the API authenticates the client, who must not be able to fill the node's disk.
MAX_BODY = 1 << 30


def load(name: str) -> Application:
    if name.startswith("config:"):
        from paste.deploy import loadapp

        return loadapp(name)
    module, attribute = name.removesuffix("=").split(":")
    found = getattr(importlib.import_module(module), attribute)
    return found if name.endswith("=") else found()


def receive(body: IO[bytes]) -> str | None:
    """Writes the request body to `body`. Returns the HTTP status of a failure."""
    while body.tell() <= MAX_BODY:
        try:
            chunk = uwsgi.chunked_read()
        except OSError:
            return "400 Bad Request"
        if not chunk:
            return None
        body.write(chunk)
    return "413 Content Too Large"


def serve_chunked(api: Application, environ: Environ, start_response: Callable[..., Any]) -> Iterator[bytes]:
    with tempfile.SpooledTemporaryFile(IN_MEMORY) as body:
        if failure := receive(body):
            start_response(failure, [("Content-Type", "text/plain")])
            yield b"The chunked request body is incomplete or too large.\n"
            return
        del environ["HTTP_TRANSFER_ENCODING"]
        environ.update({"CONTENT_LENGTH": str(body.tell()), "wsgi.input": body})
        body.seek(0)
        response = api(environ, start_response)
        try:
            yield from response
        finally:
            if hasattr(response, "close"):
                response.close()


def with_content_length(api: Application) -> Application:
    def serve(environ: Environ, start_response: Callable[..., Any]) -> Iterable[bytes]:
        is_streamed = "reads-chunks" in uwsgi.opt and environ.get("CONTENT_TYPE", "").startswith("application/octet-stream")
        if environ.get("HTTP_TRANSFER_ENCODING", "").lower() == "chunked" and not is_streamed:
            return serve_chunked(api, environ, start_response)
        return api(environ, start_response)

    return serve


application = with_content_length(load(uwsgi.opt["application"].decode()))
if "load-policies" in uwsgi.opt:
    load(uwsgi.opt["load-policies"].decode())
