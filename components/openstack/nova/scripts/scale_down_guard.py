"""Annotates compute nodes so that the cluster autoscaler keeps them.

The autoscaler ignores the pods of DaemonSets, so it takes a compute node for empty and deletes it with its instances' disks. This
script never removes the annotation, because instances outlive a node's labels. `genestack node remove` does.

Usage: scale_down_guard.py ANNOTATION LABEL_SELECTOR
"""

import pathlib
import signal
import sys
import time
import urllib.parse

import kubernetes_api

# Seconds. By default, the autoscaler deletes a node that has been unneeded for 10 minutes.
INTERVAL = 20


def annotate(annotation: str, selector: str) -> None:
    # Version 0 lets the API server answer from its cache.
    query = urllib.parse.urlencode({"labelSelector": selector, "resourceVersion": 0})
    for node in kubernetes_api.call(f"/api/v1/nodes?{query}")["items"]:
        name = node["metadata"]["name"]
        if annotation not in node["metadata"].get("annotations", {}):
            kubernetes_api.call(f"/api/v1/nodes/{name}", {"metadata": {"annotations": {annotation: "true"}}})
            print(f"{name} is protected from the cluster autoscaler", flush=True)


def main(annotation: str, selector: str) -> None:
    # The first process of a container ignores signals that it has no handler for.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    while True:
        pathlib.Path("/tmp/tried").touch()
        try:
            annotate(annotation, selector)
            pathlib.Path("/tmp/annotated").touch()
        except OSError as error:
            print(f"retrying in {INTERVAL} s: {error}", flush=True)
        time.sleep(INTERVAL)


if __name__ == "__main__":
    main(*sys.argv[1:])
