"""Takes an allocation ratio back once the option that set it is removed.

Nova writes `cpu_allocation_ratio` and its siblings to Placement and to the node's record in its own database, and keeps both
values when the option is gone. Only options change the record, so a ratio in Placement that differs from it was set through
Placement's API, and stays. https://docs.openstack.org/nova/latest/admin/scheduling.html#allocation-ratios
"""

import json
import math
import os
import pathlib
from typing import Any, NamedTuple

OPTIONS = {"VCPU": "cpu_allocation_ratio", "MEMORY_MB": "ram_allocation_ratio", "DISK_GB": "disk_allocation_ratio"}

# The ratios that options currently override, by resource class. Without this file, a removal returns to the initial ratio.
OVERRIDDEN = pathlib.Path("/var/lib/nova/overridden_ratios.json")


class Ratio(NamedTuple):
    record: float
    placement: float


def is_same(one: float, other: float) -> bool:
    """Both databases keep six digits."""
    return math.isclose(one, other, rel_tol=1e-5)


def replaced(current: Ratio, new: Ratio) -> Ratio:
    return new if is_same(current.placement, current.record) else Ratio(new.record, current.placement)


def without_option(current: Ratio, overridden: Ratio | None, initial: float, default: float) -> Ratio:
    """`initial` is the value of the option `initial_*_allocation_ratio`, and `default` is Nova's default for that option."""
    ratio = replaced(current, overridden) if overridden else current
    if is_same(ratio.record, initial) or is_same(ratio.record, default):
        return ratio
    # An option that is no longer set wrote it: an earlier initial ratio, or an override that the file does not have.
    return replaced(ratio, Ratio(initial, initial))


def read_overridden() -> dict[str, Ratio]:
    saved = json.loads(OVERRIDDEN.read_text()) if OVERRIDDEN.exists() else {}
    return {resource_class: Ratio(**fields) for resource_class, fields in saved.items()}


def write_overridden(ratios: dict[str, Ratio]) -> None:
    draft = OVERRIDDEN.with_suffix(".new")
    with draft.open("w") as file:
        json.dump({resource_class: ratio._asdict() for resource_class, ratio in ratios.items()}, file)
        file.flush()
        os.fsync(file.fileno())
    draft.replace(OVERRIDDEN)


def revert(placement: Any, context: Any, node: Any) -> dict[str, Ratio]:
    """Updates Placement, and `node` in memory. Returns the ratios that are still overridden."""
    # Not at the top: nova_compute.py must apply eventlet's patches first.
    from nova import conf, objects

    # `node` already has the values of the options.
    record = objects.ComputeNode.get_by_uuid(context, node.uuid)
    tree = placement.get_provider_tree_and_ensure_root(context, node.uuid, name=node.hypervisor_hostname)
    inventory = tree.data(node.uuid).inventory
    defaults = {option.name: option.default for option in conf.compute.ALL_OPTS}
    overridden = read_overridden()
    for resource_class, option in OPTIONS.items():
        # A new node has no inventory yet, and one with only dedicated CPUs has none of VCPU.
        stock = inventory.get(resource_class, {})
        current = Ratio(getattr(record, option), stock.get("allocation_ratio", getattr(record, option)))
        if conf.CONF[option]:
            overridden.setdefault(resource_class, current)
            setattr(node, option, conf.CONF[option])
            continue
        initial = f"initial_{option}"
        ratio = without_option(current, overridden.get(resource_class), conf.CONF[initial], defaults[initial])
        setattr(node, option, ratio.record)
        stock["allocation_ratio"] = ratio.placement
    write_overridden(overridden)
    tree.update_inventory(node.uuid, inventory)
    placement.update_from_provider_tree(context, tree)
    return {resource_class: ratio for resource_class, ratio in overridden.items() if conf.CONF[OPTIONS[resource_class]]}


def patch_resource_tracker() -> None:
    """Reverts before the node's first report. If that fails, the next periodic report tries again."""
    from nova.compute.resource_tracker import ResourceTracker

    report = ResourceTracker._update

    def revert_and_report(tracker: ResourceTracker, context: Any, node: Any, startup: bool = False) -> None:
        still_overridden = revert(tracker.reportclient, context, node)
        report(tracker, context, node, startup=startup)
        # Only now are both databases up to date.
        write_overridden(still_overridden)
        ResourceTracker._update = report

    ResourceTracker._update = revert_and_report
