"""Generates a key for this pod, and has node_ca.py sign it.

Usage: node_certificate.py SIGNER PREFIX     writes PREFIX.key, PREFIX.crt and PREFIX-ca.crt
"""

import base64
import pathlib
import re
import subprocess
import sys
import time

import kubernetes_api

REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
NEW_KEY = ["req", "-config", "/dev/null", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
# Seconds
TIMEOUT = 300


def openssl(*arguments: str, stdin: bytes = b"") -> bytes:
    return subprocess.run(["openssl", *arguments], input=stdin, stdout=subprocess.PIPE, check=True).stdout


def pem_blocks(text: bytes, label: str = "CERTIFICATE") -> list[bytes]:
    return re.findall(f"-----BEGIN {label}-----.*?-----END {label}-----\n?".encode(), text, re.DOTALL)


def signed(signer: str, request: bytes) -> list[bytes]:
    """The certificate, and that of the peers' CA."""
    spec = {"signerName": signer, "request": base64.b64encode(request).decode(), "usages": ["digital signature"]}
    name = kubernetes_api.call(REQUESTS, {"metadata": {"generateName": "genestack-"}, "spec": spec}, "POST")["metadata"]["name"]
    for _ in range(TIMEOUT):
        status = kubernetes_api.call(f"{REQUESTS}/{name}")["status"]
        if "certificate" in status:
            return pem_blocks(base64.b64decode(status["certificate"]))
        for condition in status.get("conditions", []):
            if condition["type"] != "Approved":
                sys.exit(f"{signer} denied the request {name}: {condition.get('message')}")
        time.sleep(1)
    sys.exit(f"{signer} did not answer the request {name} in {TIMEOUT} s: check the pods *-node-ca")


def main(signer: str, prefix: str) -> None:
    certificate, trust = signed(signer, openssl(*NEW_KEY, "-subj", "/CN=node", "-keyout", f"{prefix}.key"))
    pathlib.Path(f"{prefix}.crt").write_bytes(certificate)
    pathlib.Path(f"{prefix}-ca.crt").write_bytes(trust)


if __name__ == "__main__":
    main(*sys.argv[1:])
