"""Completes Skyline's configuration, and says how its programs use the database.

Skyline reads one file and no environment. It gets a copy, in memory, with the options that the environment has as
OS_<GROUP>__<OPTION>: those are the secrets, under the names that oslo.config would give them.

gunicorn takes this file as its configuration (--config). Run by itself it brings the tables up to date.
"""

import functools
import os
import pathlib
import re
import ssl
import stat
import urllib.parse

import yaml

GIVEN = pathlib.Path("/etc/skyline/skyline.yaml")
COMPLETE = pathlib.Path("/run/skyline")
# A setting of gunicorn's: else it looks for a place where it may write, at home.
control_socket_disable = True
VARIABLE = re.compile(r"OS_(.+?)__(.+)")


def complete():
    with open(GIVEN) as file:
        options = yaml.safe_load(file)
    for name, value in os.environ.items():
        if found := VARIABLE.fullmatch(name):
            group, option = found.groups()
            options.setdefault(group.lower(), {})[option.lower()] = value
    descriptor = os.open(COMPLETE / GIVEN.name, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, stat.S_IRUSR | stat.S_IWUSR)
    with open(descriptor, "w") as file:
        yaml.safe_dump(options, file)
    # Where Skyline looks for its file.
    os.environ["OS_CONFIG_DIR"] = str(COMPLETE)


def limit_connections(most):
    """Skyline would let each process open 100 connections (15 since 2025.2), and has no option for it."""
    from skyline_apiserver.db import base

    if hasattr(base, "create_engine"):
        base.create_engine = functools.partial(base.create_engine, pool_size=most, max_overflow=0)
        return
    database = base.Database
    base.Database = lambda url, **options: database(url, **{**options, **tls(url), "maxsize": most})


def tls(url):
    """What SQLAlchemy reads of the URL by itself, and Skyline's own driver does not."""
    query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(str(url)).query))
    if "ssl_ca" not in query:
        return {}
    context = ssl.create_default_context(cafile=query["ssl_ca"])
    context.check_hostname = query.get("ssl_check_hostname") != "false"
    return {"ssl": context}


def use_internal_glance() -> None:
    """With openstacksdk, Skyline calls Glance's public endpoint, and its lists of instances fail where that is unreachable."""
    from skyline_apiserver.client import utils

    if not hasattr(utils, "openstack"):
        return

    def image_client(session: object, region: str, global_request_id: object = None) -> object:
        interface = utils.CONF.openstack.interface_type
        return utils.openstack.connection.Connection(
            session=session, region_name=region, interface=interface, global_request_id=global_request_id
        )

    utils.image_client = image_client


def resolve_own_rules() -> None:
    """Skyline resolves `rule:NAME` among its defaults only, which lack the names that a policy file adds or changes."""
    from skyline_apiserver.policy.base import Enforcer

    load_rules = Enforcer.load_rules

    def load_and_merge(enforcer: Enforcer) -> None:
        load_rules(enforcer)
        enforcer.rules = enforcer.rules.update(enforcer.file_rules)

    Enforcer.load_rules = load_and_merge


def offer_monitor_center() -> None:
    """The console of this project's image shows that menu only with this endpoint."""
    from skyline_apiserver.client.openstack import system

    with open(GIVEN) as file:
        if "prometheus_endpoint" not in yaml.safe_load(file)["default"]:
            return
    get_endpoints = system.get_endpoints
    system.get_endpoints = lambda region: {**get_endpoints(region), "prometheus": "/api/openstack/skyline"}


def migrate():
    import alembic.config
    from skyline_apiserver import db

    file = pathlib.Path(db.__file__).parent / "alembic" / "alembic.ini"
    alembic.config.main(["--config", str(file), "upgrade", "head"])


complete()
if __name__ == "__main__":
    migrate()
else:
    limit_connections(int(os.environ["DATABASE_CONNECTIONS"]))
    use_internal_glance()
    resolve_own_rules()
    offer_monitor_center()
