"""Makes sure that a service is in Keystone: users, roles, catalogue entries.

What is as it should be stays untouched. A password above all: setting it again would revoke every token of the
service that runs.

Usage: register.py FILE, see registration.ts; AUTH_URL, ADMIN_PASSWORD and the users' passwords in the environment.
"""

import contextlib
import json
import os
import sys

import keystoneauth1.exceptions
import keystoneauth1.identity
import keystoneauth1.session

from administrator import connect, log
from identity import Identity


def password_works(user, scope, password):
    auth = keystoneauth1.identity.v3.Password(
        auth_url=os.environ["AUTH_URL"], user_id=user["id"], password=password, **scope
    )
    try:
        keystoneauth1.session.Session(auth=auth).get_token()
        return True
    except keystoneauth1.exceptions.Unauthorized:
        return False


def ensure(identity, kind, name, new=None, **home):
    """The one of this name at home there, or else a new one; another service's program may make the same meanwhile."""
    found = identity.find(kind, name, **home)
    if found:
        return found
    try:
        made = identity.create(kind, name=name, **home, **(new or {}))
    except keystoneauth1.exceptions.Conflict:
        return identity.find(kind, name, **home)
    log(f"created {kind} {name}")
    return made


def assign(identity, place, user, role):
    """Gives a user a role; one that it has already changes nothing."""
    identity.put(f"{place}/users/{user['id']}/roles/{ensure(identity, 'role', role)['id']}")


def revoke(identity: Identity, place: str, user: dict, role: str) -> None:
    """Removes a direct assignment. One through a group stays."""
    with contextlib.suppress(keystoneauth1.exceptions.NotFound):
        identity.remove(f"{place}/users/{user['id']}/roles/{ensure(identity, 'role', role)['id']}")
        log(f"revoked role {role} from user {user['name']}")


def ensure_options(identity, user, options):
    """A user that works, and is exempt from rules that would lock it out; one that is locked out is let in again."""
    if not user["enabled"] or not options.items() <= user["options"].items():
        identity.update("user", user, enabled=True, options=options)
        log(f"exempted user {user['name']} from the password rules")


def ensure_user(identity, services, options, wanted):
    """A user, with its roles and a password that works."""
    if "domain" in wanted:
        domain = ensure(identity, "domain", wanted["domain"])
        scope = dict(domain_id=domain["id"])
        place = f"/domains/{domain['id']}"
        home = {}
    else:
        domain = services
        project = ensure(identity, "project", wanted["project"], domain_id=domain["id"])
        scope = dict(project_id=project["id"])
        place = f"/projects/{project['id']}"
        home = dict(default_project_id=project["id"])
    password = os.environ[wanted["password"]]
    name = wanted["name"]
    user = ensure(identity, "user", name, dict(password=password, **home), domain_id=domain["id"])
    for role in wanted["roles"]:
        assign(identity, place, user, role)
    for role in wanted.get("revoked_roles", []):
        revoke(identity, place, user, role)
    for role in wanted.get("system_roles", []):
        assign(identity, "/system", user, role)
    # Before the password is tried, which may have expired, and before it is set, which would make it expire.
    ensure_options(identity, user, options)
    if not password_works(user, scope, password):
        identity.update("user", user, password=password)
        log(f"set the password of user {name}")


def retire_duplicate(identity: Identity, region: str, service: dict) -> None:
    """Deleting a service deletes its endpoints in all regions, so one that serves another region stays."""
    endpoints = identity.list("endpoint", service_id=service["id"])
    own = [endpoint for endpoint in endpoints if endpoint["region_id"] == region]
    if own == endpoints:
        identity.delete("service", service)
        log(f"deleted service {service['name']} {service['id']}, a duplicate")
        return
    for endpoint in own:
        identity.delete("endpoint", endpoint)
        log(f"deleted endpoint {service['type']} {endpoint['interface']} {endpoint['url']}, a duplicate")


def ensure_service(identity, region, wanted):
    """A catalogue entry with exactly the endpoints wanted in this region."""
    known = identity.list("service", type=wanted["type"], name=wanted["name"])
    if len(known) > 1:
        # Unified limits refer to the entry that has this region's endpoints.
        known.sort(key=lambda one: not identity.list("endpoint", service_id=one["id"], region_id=region))
    if known:
        service = known[0]
    else:
        fields = {key: wanted[key] for key in ("type", "name", "description") if key in wanted}
        service = identity.create("service", **fields)
        log(f"created service {wanted['name']}")
    for surplus in known[1:]:
        retire_duplicate(identity, region, surplus)
    for interface, url in wanted["endpoints"].items():
        place = dict(service_id=service["id"], interface=interface, region_id=region)
        found = identity.list("endpoint", **place)
        if not found:
            identity.create("endpoint", url=url, **place)
            log(f"created endpoint {wanted['type']} {interface} {url}")
        elif found[0]["url"] != url:
            identity.update("endpoint", found[0], url=url)
            log(f"changed endpoint {wanted['type']} {interface} to {url}")
        for surplus in found[1:]:
            identity.delete("endpoint", surplus)
            log(f"deleted endpoint {wanted['type']} {interface} {surplus['url']}")
    return service


def main(file):
    with open(file) as opened:
        wanted = json.load(opened)
    identity = connect()
    services = ensure(identity, "domain", wanted["domain"])
    for role in wanted["roles"]:
        ensure(identity, "role", role)
    for user in wanted["users"]:
        ensure_user(identity, services, wanted["user_options"], user)
    for service in wanted["services"]:
        made = ensure_service(identity, wanted["region"], service)
        if "limits" in service:
            # It is there for services that have limits.
            import limits

            limits.tell_endpoint(identity, wanted["region"], made, service["limits"])
    log("registered")


if __name__ == "__main__":
    main(sys.argv[1])
