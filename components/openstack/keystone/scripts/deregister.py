"""Takes out of Keystone's catalogue what this cloud no longer has: services that are not deployed, whose users are
disabled, and its endpoints in regions that it has left.

In each region, endpoints are this cloud's where the internal one leads to a Service of its namespace. What somebody else
has registered is theirs, and a service with endpoints of theirs stays.

Usage: deregister.py REGION NAMESPACE USER_DOMAIN SERVICE...   (those that are deployed);
AUTH_URL, ADMIN_PASSWORD in the environment
"""

import re
import sys
import urllib.parse

from administrator import connect, log

OBJECT_STORAGE = "genestack:ceph-rgw"


def owners_of(endpoints, namespace):
    """Region -> the deployed service whose endpoints are there: `heat` for http://heat-cfn.openstack.svc:8000."""
    owners = {}
    for endpoint in endpoints:
        host = urllib.parse.urlsplit(endpoint["url"]).hostname or ""
        found = re.fullmatch(rf"([a-z0-9]+)-[a-z0-9-]+\.{re.escape(namespace)}\.svc", host)
        if endpoint["interface"] == "internal" and found:
            owners[endpoint["region_id"]] = found[1]
    return owners


def main(region, namespace, user_domain, *deployed):
    identity = connect()
    domain = identity.find("domain", user_domain)
    own_regions = {region, *owners_of(identity.list("endpoint"), namespace)}
    # Object storage first: a retry could no longer tell from the other services that a former region was this cloud's.
    for service in sorted(identity.list("service"), key=lambda one: one.get("description") != OBJECT_STORAGE):
        # Not taken from the list of all endpoints, which Keystone's list_limit may truncate.
        endpoints = identity.list("endpoint", service_id=service["id"])
        owners = owners_of(endpoints, namespace)
        if service.get("description") == OBJECT_STORAGE:
            # It runs elsewhere, so its URLs do not identify it.
            owners = {endpoint["region_id"]: "ceph-rgw" for endpoint in endpoints if endpoint["region_id"] in own_regions}
        is_deployed = any(owner in deployed for owner in owners.values())
        if is_deployed and region not in owners:
            # Whoever looks for it finds it in the old region until it is in the new one.
            continue
        left = owners.keys() - {region} if is_deployed else owners.keys()
        gone = [endpoint for endpoint in endpoints if endpoint["region_id"] in left]
        if not gone:
            continue
        if len(gone) < len(endpoints):
            for endpoint in gone:
                identity.delete("endpoint", endpoint)
                log(f"deleted endpoint {service['type']} {endpoint['interface']} of {endpoint['region_id']}")
            continue
        for owner in set(owners.values()):
            user = domain and identity.find("user", owner, domain_id=domain["id"])
            if user and user["enabled"]:
                # Not deleted: Keystone would delete the user's trusts, on which resources such as Heat's stacks depend.
                identity.update("user", user, enabled=False)
                log(f"disabled user {owner}")
        # Last, because a retry finds the user only through the endpoints, which are deleted with the service.
        identity.delete("service", service)
        log(f"deleted service {service['type']} {service['name']}")


if __name__ == "__main__":
    main(*sys.argv[1:])
