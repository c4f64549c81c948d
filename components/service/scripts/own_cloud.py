"""The cloud as a service's own user sees it, by openstacksdk, which not every service's image has."""

import typing

import openstack.connection
import own_user

Cloud = openstack.connection.Connection


def connect(configuration: str, region: str) -> Cloud:
    return Cloud(session=own_user.login(configuration), region_name=region, interface="internal", connect_retries=5)


def ensure(cloud: Cloud, kind: str, name: str, **attributes: typing.Any) -> typing.Any:
    """A network, subnet, port or security group of the service's project; made where there is none of that name.

    Any project may choose the same name, and a service sees all projects.
    """
    found = getattr(cloud.network, f"find_{kind}")(name, project_id=cloud.current_project_id)
    if found:
        return found
    print(f"creating {kind} {name}", flush=True)
    return getattr(cloud.network, f"create_{kind}")(name=name, **attributes)


def refuse_change(resource: typing.Any, **wanted: typing.Any) -> None:
    """For what Neutron cannot change of a network or its subnet."""
    for attribute, value in wanted.items():
        if getattr(resource, attribute) != value:
            raise SystemExit(
                f"network {resource.name} has {attribute} {getattr(resource, attribute)}, and cannot change to {value}; "
                "fix: set it back, or delete the network and its ports"
            )
