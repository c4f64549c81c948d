"""Runs magnum-conductor with two defaults for new clusters that Magnum has no options for.

Environment:
  OCTAVIA_PROVIDER  default of the label octavia_provider; both drivers hard-code amphora
  OPTIONAL_CA_FILE  a value of [drivers] openstack_ca_file that may not exist
"""

import functools
import importlib
import os
from typing import Any

import internal_keystone


def with_provider(labels: dict[str, str], template_labels: dict[str, str], default: str) -> dict[str, str]:
    """The cluster's labels, completed. What the cluster or its template sets wins."""
    chosen = {**template_labels, **labels}
    provider = chosen.get("octavia_provider", default)
    completed = {**labels, "octavia_provider": provider}
    if provider.lower() == "ovn":
        # The Heat driver defaults to ROUND_ROBIN, which OVN rejects.
        completed["octavia_lb_algorithm"] = chosen.get("octavia_lb_algorithm", "SOURCE_IP_PORT")
    return completed


def label_new_clusters(provider: str) -> None:
    """Labels are stored with the cluster, so it keeps its provider when the cloud's default changes."""
    from magnum.conductor import utils
    from magnum.conductor.handlers.cluster_conductor import Handler

    create = Handler.cluster_create

    @functools.wraps(create)
    def cluster_create(self: Handler, context: Any, cluster: Any, *args: Any, **kwargs: Any) -> Any:
        template = utils.retrieve_cluster_template(context, cluster)
        cluster.labels = with_provider(cluster.labels or {}, template.labels or {}, provider)
        return create(self, context, cluster, *args, **kwargs)

    Handler.cluster_create = cluster_create


def tolerate_missing_ca(path: str) -> None:
    """Both drivers read the file for each cluster, and trust the public CAs if they get an empty string."""
    from magnum.common import utils

    read = utils.get_openstack_ca

    def get_openstack_ca() -> str:
        try:
            return read()
        except FileNotFoundError as error:
            if error.filename != path:
                raise
            return ""

    utils.get_openstack_ca = get_openstack_ca


def main() -> None:
    # First: importing magnum.cmd applies eventlet's monkey patches.
    conductor = importlib.import_module("magnum.cmd.conductor")
    internal_keystone.use()
    if provider := os.environ.get("OCTAVIA_PROVIDER"):
        label_new_clusters(provider)
    if path := os.environ.get("OPTIONAL_CA_FILE"):
        tolerate_missing_ca(path)
    conductor.main()


if __name__ == "__main__":
    main()
