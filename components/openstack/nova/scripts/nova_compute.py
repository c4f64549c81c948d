"""Runs nova-compute so that it resumes only the instances that libvirt has on this node.

At startup, Nova creates a missing domain from its database. After a restore, that instance may be running on another node, with the
same disks in Ceph or on a SAN. With this wrapper it goes to ERROR instead.

Usage: nova_compute.py NOVA_COMPUTE ARGUMENT...
"""

import runpy
import sys
from typing import Any

# First, because it applies eventlet's patches.
import nova.cmd.compute
import nova.virt.driver

load_driver = nova.virt.driver.load_compute_driver


def load_guarded_driver(*arguments: Any) -> nova.virt.driver.ComputeDriver:
    driver = load_driver(*arguments)
    resume = driver.resume_state_on_host_boot

    def resume_if_defined(context: Any, instance: Any, *rest: Any) -> None:
        if not driver.instance_exists(instance):
            print(f"instance {instance.uuid} is not resumed, because libvirt does not have it", file=sys.stderr, flush=True)
            raise LookupError(instance.uuid)
        resume(context, instance, *rest)

    driver.resume_state_on_host_boot = resume_if_defined
    return driver


if __name__ == "__main__":
    nova.virt.driver.load_compute_driver = load_guarded_driver
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
