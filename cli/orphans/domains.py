"""Lists or removes the libvirt domains of a compute node. Runs in nova-compute.

Usage: domains.py list | remove UUID
"""

import calendar
import json
import pathlib
import re
import shutil
import sys
import time
from xml.etree import ElementTree

import libvirt

INSTANCES = pathlib.Path("/var/lib/nova/instances")
UUID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def describe(domain: libvirt.virDomain) -> dict:
    uuid, xml = domain.UUIDString(), domain.XMLDesc()
    # The version in Nova's XML namespace varies.
    created = ElementTree.fromstring(xml).findtext("metadata/{*}instance/{*}creationTime")
    is_novas = created is not None and (INSTANCES / uuid).is_dir()
    has_job = domain.isActive() and domain.jobInfo()[0] != libvirt.VIR_DOMAIN_JOB_NONE
    return {
        "id": uuid,
        "name": domain.name(),
        "created": calendar.timegm(time.strptime(created, "%Y-%m-%d %H:%M:%S")) if is_novas else None,
        "busy": bool(has_job) or (INSTANCES / f"{uuid}_resize").exists(),
        "references": UUID.findall(xml + domain.XMLDesc(libvirt.VIR_DOMAIN_XML_INACTIVE)),
        "volumes": [serial.text for serial in ElementTree.fromstring(xml).findall("devices/disk/serial")],
    }


def remove(domain: libvirt.virDomain) -> None:
    folder, is_persistent = INSTANCES / domain.UUIDString(), domain.isPersistent()
    if domain.isActive():
        domain.destroy()
    if is_persistent:
        domain.undefineFlags(libvirt.VIR_DOMAIN_UNDEFINE_MANAGED_SAVE | libvirt.VIR_DOMAIN_UNDEFINE_NVRAM)
    shutil.rmtree(folder)


def main(action: str, uuid: str = "") -> None:
    connection = libvirt.open("qemu+unix:///system?socket=/run/libvirt/libvirt-sock")
    if action == "remove":
        remove(connection.lookupByUUIDString(uuid))
    else:
        print(json.dumps([describe(domain) for domain in connection.listAllDomains()]))


if __name__ == "__main__":
    main(*sys.argv[1:])
