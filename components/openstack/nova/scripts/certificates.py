"""Fills a Secret with certificates for pods that know each other by their names in the DNS: a-b-c-d.NAMESPACE.pod.CLUSTER_DOMAIN.

For each NAME it makes NAME.key, NAME.crt, which is that of every pod of the namespace, and NAME-ca.crt, the certificate of the
authority that has signed it. Nobody keeps that one's key. Existing ones are kept unless they are for another domain.

Usage: certificates.py SECRET NAME...
"""

import os
import pathlib
import ssl
import subprocess
import sys
import tempfile

import keys
import kubernetes_api

REQUEST = """
[req]
distinguished_name = name
[name]
[authority]
basicConstraints = critical, CA:TRUE
[pod]
basicConstraints = critical, CA:FALSE
subjectAltName = DNS:{pods}
"""


def make(name: str, pods: str) -> dict[str, bytes]:
    with tempfile.TemporaryDirectory() as folder:
        files = pathlib.Path(folder)
        (files / "request").write_text(REQUEST.format(pods=pods))

        def certify(what: str, *signed: str) -> None:
            command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -config request"
            about = ["-extensions", what, "-subj", f"/CN=nova {name} {what}", "-keyout", f"{what}.key", "-out", f"{what}.crt"]
            subprocess.run([*command.split(), *about, *signed], cwd=folder, check=True)

        certify("authority")
        certify("pod", "-CA", "authority.crt", "-CAkey", "authority.key")
        return {
            f"{name}.key": (files / "pod.key").read_bytes(),
            f"{name}.crt": (files / "pod.crt").read_bytes(),
            f"{name}-ca.crt": (files / "authority.crt").read_bytes(),
        }


def for_other_domain(certificate: bytes, pods: str) -> bool:
    """True only of a certificate that this script made; one that an operator put there is kept."""
    der = ssl.PEM_cert_to_DER_cert(certificate.decode()) if certificate.startswith(b"-----BEGIN CERT") else b""
    return b" authority" in der and b".pod." in der and pods.encode() not in der


def main(secret: str, *names: str) -> None:
    found, data = keys.read(secret)
    pods = f"*.{kubernetes_api.read('namespace')}.pod.{os.environ.get('CLUSTER_DOMAIN', 'cluster.local')}"
    missing = [name for name in names if f"{name}.key" not in data or for_other_domain(data[f"{name}.crt"], pods)]
    for name in missing:
        data |= make(name, pods)
    if missing:
        keys.call(secret, keys.patch_of(found, data))
    print(f"{secret}: created {', '.join(missing) or 'nothing, all exist'}")


if __name__ == "__main__":
    main(*sys.argv[1:])
