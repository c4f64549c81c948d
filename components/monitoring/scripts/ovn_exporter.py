"""Metrics of one server of OVN's databases, for Prometheus: GET /probe?target=HOST:PORT

ovn_exporter.py PORT IDENTITY      IDENTITY: file with OVN's key and certificate
"""

import http.server
import json
import signal
import socket
import subprocess
import sys
import typing
import urllib.parse

# Not ports and flows: OVSDB counts rows by sending them all.
COUNTED = {"OVN_Northbound": ["Logical_Switch", "Logical_Router", "Load_Balancer"], "OVN_Southbound": ["Chassis"]}


def select(target: str, database: str, tables: list[str], columns: list[str]) -> list[list[dict[str, typing.Any]]]:
    """The rows of each table."""
    host, port = target.split(":")
    # ovsdb-client does not complete names.
    server = f"ssl:{socket.gethostbyname(host)}:{port}"
    tls = [f"--{option}={sys.argv[2]}" for option in ("private-key", "certificate", "ca-cert")]
    query = [database, *({"op": "select", "table": table, "where": [], "columns": columns} for table in tables)]
    command = ["ovsdb-client", *tls, "--timeout=4", "--no-leader-only", "query", server, json.dumps(query)]
    return [result["rows"] for result in json.loads(subprocess.check_output(command))]


def metrics(target: str) -> dict[str, int]:
    try:
        [databases] = select(target, "_Server", ["Database"], ["name", "connected", "leader"])
        [state] = [row for row in databases if row["name"] in COUNTED]
        found = {"ovn_database_up": state["connected"], "ovn_database_leader": state["leader"]}
        if state["leader"]:
            tables = COUNTED[state["name"]]
            for table, rows in zip(tables, select(target, state["name"], tables, ["_uuid"]), strict=True):
                found[f'ovn_table_rows{{table="{table}"}}'] = len(rows)
        return found
    except (OSError, ValueError, subprocess.CalledProcessError):
        return {"ovn_database_up": 0}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        target = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(self.path).query)).get("target", "")
        text = "".join(f"{name} {value:d}\n" for name, value in metrics(target).items())
        # Without a line in the log.
        self.send_response_only(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(text.encode())


if __name__ == "__main__":
    # The first process of a container has no default action.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    http.server.ThreadingHTTPServer(("", int(sys.argv[1])), Handler).serve_forever()
