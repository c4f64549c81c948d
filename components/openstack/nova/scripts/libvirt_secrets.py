"""Defines a secret in the node's running libvirtd for each Ceph keyring, as libvirt.sh does at startup.

Usage: libvirt_secrets.py FOLDER    which holds UUID/keyring
"""

import base64
import pathlib
import re
import sys

import libvirt

SECRET = "<secret ephemeral='no' private='yes'><uuid>{0}</uuid><usage type='ceph'><name>{0}</name></usage></secret>"


def main(folder: str) -> None:
    connection = libvirt.open("qemu+unix:///system?socket=/run/libvirt/libvirt-sock")
    for keyring in pathlib.Path(folder).glob("*/keyring"):
        key = re.search(r"^\s*key\s*=\s*(\S+)", keyring.read_text(), re.MULTILINE)
        if not key:
            sys.exit(f"{keyring} has no key; fix: put the output of `ceph auth get` into its Secret")
        connection.secretDefineXML(SECRET.format(keyring.parent.name)).setValue(base64.b64decode(key[1]))
        print(f"defined the secret {keyring.parent.name}")


if __name__ == "__main__":
    main(*sys.argv[1:])
