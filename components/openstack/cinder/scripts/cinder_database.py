"""Cinder's own way to its database, for Jobs that run before its API does."""

from cinder import context, objects
from cinder.common import config  # noqa: F401
from oslo_config import cfg


def connect() -> context.RequestContext:
    """An administrator, by the options that /etc/cinder/cinder.conf and the environment have; `config` registers them."""
    objects.register_all()
    cfg.CONF([], project="cinder")
    return context.get_admin_context()
