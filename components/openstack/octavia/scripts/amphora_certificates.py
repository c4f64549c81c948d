"""Fills the Secret by which Octavia's controllers and amphorae know each other, and renews the controllers' certificate.

Two authorities, so that no amphora can pass for a controller: https://docs.openstack.org/octavia/latest/admin/guides/certificates.html
They are made once, for running amphorae trust no other. octavia-housekeeping renews the amphorae's own certificates.

Usage: amphora_certificates.py SECRET
"""

import pathlib
import secrets
import subprocess
import sys
import tempfile

import keys

REQUEST = """
[req]
distinguished_name = name
[name]
[authority]
basicConstraints = critical, CA:TRUE
keyUsage = critical, keyCertSign
[client]
basicConstraints = critical, CA:FALSE
extendedKeyUsage = clientAuth
"""
CLIENT_DAYS = 90
# Days that are left at a renewal: a restore point of that age still has a valid one.
RENEW_DAYS = 60


def certify(folder: pathlib.Path, name: str, *arguments: str) -> None:
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -config /dev/stdin"
    subprocess.run([*command.split(), "-subj", f"/CN=octavia {name}", *arguments], input=REQUEST.encode(), cwd=folder, check=True)


def is_due(certificate: pathlib.Path) -> bool:
    command = ["openssl", "x509", "-in", certificate, "-noout", "-checkend", f"{RENEW_DAYS * 86400}"]
    return not certificate.exists() or subprocess.run(command, check=False).returncode != 0


def complete(folder: pathlib.Path) -> None:
    for name in ("passphrase", "heartbeat-key"):
        if not (folder / name).exists():
            (folder / name).write_text(secrets.token_hex(16))
    for name in ("server-ca", "client-ca"):
        if not (folder / f"{name}.key").exists():
            certify(folder, name, *f"-extensions authority -days 36500 -keyout {name}.key -out {name}.crt".split())
    if is_due(folder / "client.pem"):
        signed = "-CA client-ca.crt -CAkey client-ca.key -keyout client.pem -out client.pem"
        certify(folder, "controller", *f"-extensions client -days {CLIENT_DAYS} {signed}".split())


def main(secret: str) -> None:
    found, before = keys.read(secret)
    with tempfile.TemporaryDirectory() as path:
        folder = pathlib.Path(path)
        for name, content in before.items():
            (folder / name).write_bytes(content)
        complete(folder)
        after = {file.name: file.read_bytes() for file in folder.iterdir()}
    made = sorted(name for name in after if after[name] != before.get(name))
    if made:
        keys.call(secret, keys.patch_of(found, after))
    print(f"{secret}: created {', '.join(made) or 'nothing, all exist'}")


if __name__ == "__main__":
    main(*sys.argv[1:])
