"""A CA that issues each node a certificate in its own name, through Kubernetes' CertificateSigningRequests.

The API server records which pod made a request, and the name comes from that pod's node. Of the request itself, only the public key
is used: https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/

Usage: node_ca.py create SECRET      generates the CA, unless the Secret has one
       node_ca.py serve SETTINGS     signs requests; SETTINGS is a Signer as JSON
"""

import base64
import dataclasses
import json
import pathlib
import re
import secrets
import subprocess
import sys
import tempfile
import time
import urllib.error
from typing import Any

import keys
import kubernetes_api
from node_certificate import NEW_KEY, REQUESTS, openssl, pem_blocks

CA = "/node-ca"
HEARTBEAT = pathlib.Path("/tmp/heartbeat")
# Nothing renews a certificate while its pod runs, which for libvirt may be years.
LIFETIME = ["-days", "36500"]
# RFC 5280, ub-common-name
MAX_NAME = 64


@dataclasses.dataclass
class Signer:
    name: str
    # Regular expression for the service accounts that may ask.
    accounts: str
    # File with the certificate by which nodes verify their peers.
    trust: str
    # DNS name in the certificates; {address} is the node's, with dashes.
    hostname: str = ""


def create(secret: str) -> None:
    found, data = keys.read(secret)
    if "ca.key" in data:
        return
    subject = ["-subj", f"/CN={secret}", "-addext", "basicConstraints=critical,CA:TRUE"]
    pem = openssl(*NEW_KEY, "-x509", *LIFETIME, *subject, "-keyout", "-")
    files = {"ca.key": pem_blocks(pem, "PRIVATE KEY")[0], "ca.crt": pem_blocks(pem)[0]}
    keys.call(secret, keys.patch_of(found, files))


def requesting_pod(signer: Signer, spec: dict[str, Any]) -> dict[str, Any]:
    namespace = kubernetes_api.read("namespace")
    name, uid = (spec.get("extra", {}).get(f"authentication.kubernetes.io/pod-{key}", [""])[0] for key in ("name", "uid"))
    if not name or not re.fullmatch(f"system:serviceaccount:{namespace}:({signer.accounts})", spec["username"]):
        raise ValueError(f"{spec['username']} is not the pod of a node agent")
    try:
        pod = kubernetes_api.call(f"/api/v1/namespaces/{namespace}/pods/{name}")
        if pod["metadata"]["uid"] == uid:
            return pod
    except urllib.error.HTTPError as error:
        if error.code != 404:
            raise
    raise ValueError(f"the pod {name} no longer exists")


def sign(signer: Signer, request: bytes, pod: dict[str, Any]) -> bytes:
    node = pod["spec"]["nodeName"]
    if len(node) > MAX_NAME:
        raise ValueError(f"the name of {node} exceeds {MAX_NAME} characters: rename the node, or unset genestack:nodeCertificates")
    with tempfile.NamedTemporaryFile("w") as extensions:
        print("basicConstraints=critical,CA:FALSE", file=extensions)
        if signer.hostname:
            address = re.sub("[.:]", "-", pod["status"]["hostIP"])
            print(f"subjectAltName=DNS:{signer.hostname.format(address=address)}", file=extensions)
        extensions.flush()
        issuer = ["-CA", f"{CA}/ca.crt", "-CAkey", f"{CA}/ca.key", "-set_serial", str(secrets.randbits(128))]
        certificate = openssl("x509", "-req", *issuer, *LIFETIME, "-subj", f"/CN={node}", "-extfile", extensions.name, stdin=request)
    return certificate + pem_blocks(pathlib.Path(signer.trust).read_bytes())[0]


def answer(signer: Signer, request: dict[str, Any]) -> None:
    path = f"{REQUESTS}/{request['metadata']['name']}"

    def decide(decision: str, message: str) -> None:
        condition = {"type": decision, "status": "True", "message": message}
        kubernetes_api.call(f"{path}/approval", {"status": {"conditions": [condition]}})
        print(f"{request['metadata']['name']}: {decision}: {message}", flush=True)

    try:
        pod = requesting_pod(signer, request["spec"])
        # The kubelet reports it shortly after the pod has started.
        if "hostIP" not in pod["status"]:
            return
        chain = sign(signer, base64.b64decode(request["spec"]["request"]), pod)
    except (ValueError, subprocess.CalledProcessError) as error:
        decide("Denied", str(error))
        return
    decide("Approved", f"for the node {pod['spec']['nodeName']}")
    kubernetes_api.call(f"{path}/status", {"status": {"certificate": base64.b64encode(chain).decode()}})


def answer_pending(signer: Signer) -> None:
    for request in kubernetes_api.call(f"{REQUESTS}?fieldSelector=spec.signerName={signer.name}")["items"]:
        status = request["status"]
        if "certificate" in status or any(one["type"] != "Approved" for one in status.get("conditions", [])):
            continue
        try:
            answer(signer, request)
        except urllib.error.HTTPError as error:
            # Usually the other replica was faster.
            print(f"{request['metadata']['name']}: {error}", flush=True)


def serve(settings: str) -> None:
    signer = Signer(**json.loads(settings))
    while True:
        answer_pending(signer)
        HEARTBEAT.touch()
        time.sleep(2)


if __name__ == "__main__":
    (create if sys.argv[1] == "create" else serve)(sys.argv[2])
