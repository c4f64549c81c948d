"""Metrics of one server of OVN's databases, for Prometheus: GET /probe?target=HOST:PORT

ovn_exporter.py PORT IDENTITY      IDENTITY: file with OVN's key and certificate
"""

import http.server
import json
import signal
import socket
import subprocess
import sys
import time
import typing
import urllib.parse

# Not ports and flows: OVSDB counts rows by sending them all.
COUNTED = {"OVN_Northbound": ["Logical_Switch", "Logical_Router", "Load_Balancer"], "OVN_Southbound": ["Chassis"]}

# Each heartbeat costs two writes per node. A list of Neutron's agents requests one at about this rate.
HEARTBEAT_SECONDS = 30
METADATA_HEARTBEAT = "neutron:ovn-metadata-sb-cfg"


def call(verb: str, target: str, database: str, operations: list[dict[str, typing.Any]]) -> typing.Any:
    host, port = target.split(":")
    # ovsdb-client does not complete names.
    server = f"ssl:{socket.gethostbyname(host)}:{port}"
    tls = [f"--{option}={sys.argv[2]}" for option in ("private-key", "certificate", "ca-cert")]
    command = ["ovsdb-client", *tls, "--timeout=4", "--no-leader-only", verb, server]
    return json.loads(subprocess.check_output([*command, json.dumps([database, *operations])]))


def select(target: str, database: str, tables: list[str], columns: list[str]) -> list[list[dict[str, typing.Any]]]:
    """The rows of each table."""
    query = [{"op": "select", "table": table, "where": [], "columns": columns} for table in tables]
    return [result["rows"] for result in call("query", target, database, query)]


def request_heartbeat(northbound: str) -> None:
    """Increments the counter that every agent copies. ovn-northd then sets its timestamp."""
    is_due = ["nb_cfg_timestamp", "<", int(time.time() - HEARTBEAT_SECONDS) * 1000]
    increment = {"op": "mutate", "table": "NB_Global", "where": [is_due], "mutations": [["nb_cfg", "+=", 1]]}
    call("transact", northbound, "OVN_Northbound", [increment])


def northd_lag(northbound: str) -> int:
    """Heartbeats that have not reached the southbound database. Agents cannot miss these, so they look up."""
    [[counters]] = select(northbound, "OVN_Northbound", ["NB_Global"], ["nb_cfg", "sb_cfg"])
    return counters["nb_cfg"] - counters["sb_cfg"]


def agents(southbound: str) -> dict[str, int]:
    """As in Neutron, an agent may be one heartbeat behind."""
    [[current]] = select(southbound, "OVN_Southbound", ["SB_Global"], ["nb_cfg"])
    [chassis] = select(southbound, "OVN_Southbound", ["Chassis_Private"], ["name", "nb_cfg", "external_ids"])
    found = {}
    for row in chassis:
        metadata = dict(row["external_ids"][1]).get(METADATA_HEARTBEAT)
        for binary, seen in {"ovn-controller": row["nb_cfg"], "neutron-ovn-metadata-agent": metadata}.items():
            if seen is not None:
                labels = f'binary="{binary}",host={json.dumps(row["name"])}'
                found[f"ovn_agent_up{{{labels}}}"] = current["nb_cfg"] - int(seen) <= 1
    return found


def metrics(target: str) -> dict[str, int]:
    try:
        [databases] = select(target, "_Server", ["Database"], ["name", "connected", "leader"])
        [state] = [row for row in databases if row["name"] in COUNTED]
        found = {"ovn_database_up": state["connected"], "ovn_database_leader": state["leader"]}
        if state["leader"]:
            tables = COUNTED[state["name"]]
            for table, rows in zip(tables, select(target, state["name"], tables, ["_uuid"]), strict=True):
                found[f'ovn_table_rows{{table="{table}"}}'] = len(rows)
            if state["name"] == "OVN_Northbound":
                found["ovn_northd_lag"] = northd_lag(target)
                request_heartbeat(target)
            else:
                found |= agents(target)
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
