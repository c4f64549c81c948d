"""A client for OVN's northbound database, whose servers are in OS_OVN__OVN_NB_CONNECTION."""

import contextlib
import json
import os
import socket
import ssl
import sys
import urllib.parse

GLOBAL_ROW = {"table": "NB_Global", "where": []}


def get_external_id(identity: str, key: str) -> str | None:
    (row,) = transact(identity, {"op": "select", **GLOBAL_ROW, "columns": ["external_ids"]})["rows"]
    _, pairs = row["external_ids"]
    return dict(pairs).get(key)


def set_external_id(identity: str, key: str, value: str | None) -> None:
    """None removes the key."""
    mutate_external_ids(identity, ["set", [key]], map_of(key, value))


def swap_external_id(identity: str, key: str, old: str | None, new: str | None) -> None:
    """Changes nothing if the key has a value other than `old`: https://www.rfc-editor.org/rfc/rfc7047#section-5.1"""
    mutate_external_ids(identity, map_of(key, old), map_of(key, new))


def map_of(key: str, value: str | None) -> list:
    return ["map", [] if value is None else [[key, value]]]


def mutate_external_ids(identity: str, deleted: list, inserted: list) -> None:
    mutations = [["external_ids", "delete", deleted], ["external_ids", "insert", inserted]]
    transact(identity, {"op": "mutate", **GLOBAL_ROW, "mutations": mutations})


def transact(identity: str, *operations: dict) -> dict:
    """The result of the first operation, from the first server that answers."""
    for server in os.environ["OS_OVN__OVN_NB_CONNECTION"].split(","):
        try:
            answer = send(server, identity, *operations)
        except OSError as error:
            print(f"{server}: {error}", flush=True)
            continue
        # A failed commit is reported after the operation's own result.
        if answer.get("error") or any("error" in result for result in answer["result"]):
            sys.exit(f"{server} rejected the transaction: {answer}")
        return answer["result"][0]
    sys.exit("no replica of OVN's northbound database responds")


def send(server: str, identity: str, *operations: dict) -> dict:
    """https://www.rfc-editor.org/rfc/rfc7047#section-4.1.3"""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    # Servers and clients trust whoever has the same key and certificate, whatever the name.
    tls.check_hostname = False
    tls.load_verify_locations(identity)
    tls.load_cert_chain(identity)
    request = {"id": 0, "method": "transact", "params": ["OVN_Northbound", *operations]}
    address = urllib.parse.urlsplit(server.replace(":", "://", 1))
    connection = socket.create_connection((address.hostname, address.port), timeout=30)
    with connection, tls.wrap_socket(connection) as stream:
        stream.sendall(json.dumps(request).encode())
        return read_answer(stream)


def read_answer(stream: ssl.SSLSocket) -> dict:
    """One JSON object. The server does not say its length, and keeps the connection open."""
    text = b""
    while part := stream.recv(1 << 20):
        text += part
        if text.endswith(b"}"):
            with contextlib.suppress(ValueError):
                return json.loads(text)
    raise ConnectionError("closed the connection")
