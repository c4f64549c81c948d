"""The server groups that bind instances to a node, and the node's aggregates."""

from cloud_apis import Cloud, Json


def affinity_groups(cloud: Cloud) -> list[Json]:
    """Of all projects. This API pages by offset, and does not say whether there is a next page."""
    groups: list[Json] = []
    while page := cloud.compute.get("/os-server-groups", all_projects=True, offset=len(groups))["server_groups"]:
        groups += page
    return [group for group in groups if group["policy"] == "affinity"]


def aggregates_of(cloud: Cloud, host: str) -> list[Json]:
    """A host of Blazar is in its free pool or in the aggregate of a lease."""
    return [
        {
            "name": one["name"],
            "isBlazars": cloud.has("reservation") and (one["name"] == "freepool" or "blazar:owner" in one["metadata"]),
        }
        for one in cloud.compute.get("/os-aggregates")["aggregates"]
        if host in one["hosts"]
    ]
