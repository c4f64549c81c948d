"""Tells Cloudkitty what things cost. Prices that are not named stay as they are.

Usage: rating_prices.py CONFIGURATION REGION PRICES    (a file: metric -> cost, or metric -> attribute -> value -> cost)
"""

import json
import re
import sys
import time

import own_user
from keystoneauth1.adapter import Adapter
from keystoneauth1.exceptions import EndpointNotFound, NotFound

HASHMAP = "/v1/rating/module_config/hashmap"
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def ensure(rating: Adapter, kind: str, name: str, **parent: str) -> str:
    """The id of the service or field of this name."""
    found = rating.get(f"{HASHMAP}/{kind}s", params=parent).json()[f"{kind}s"]
    for one in found:
        if one["name"] == name:
            return one[f"{kind}_id"]
    return rating.post(f"{HASHMAP}/{kind}s", json={"name": name, **parent}).json()[f"{kind}_id"]


def set_cost(rating: Adapter, cost: float, value: str = "", **parent: str) -> None:
    """The one price of a service, or of a value of a field."""
    wanted = {"type": "flat", "cost": cost, **({"value": value} if value else {}), **parent}
    mappings = [
        mapping
        for mapping in rating.get(f"{HASHMAP}/mappings", params=parent).json()["mappings"]
        if (mapping["value"] or "") == value and not mapping["group_id"] and not mapping["tenant_id"]
    ]
    # From 2025.2, a mapping has a start and may have an end. Once it has started, only its end can be set.
    current = next((mapping for mapping in mappings if not mapping.get("end")), None)
    start = max((mapping["end"] for mapping in mappings if mapping.get("end")), default=None)
    if current and float(current["cost"]) == cost:
        return
    if current and not has_started(current):
        update(rating, current, {"value": value, **wanted})
        return
    if current:
        # Not deleted: the hours that are yet to be rated would be free.
        start = from_now(seconds=60)
        update(rating, current, {"type": current["type"], "cost": current["cost"], "end": start})
    if start:
        rating.post(f"{HASHMAP}/mappings", params={"force": "true"}, json={**wanted, "start": start})
    else:
        rating.post(f"{HASHMAP}/mappings", json=wanted)


def from_now(seconds: int) -> str:
    """In the API's format. Its pods run in UTC."""
    return time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(time.time() + seconds))


def has_started(mapping: dict) -> bool:
    return bool(mapping.get("start")) and mapping["start"][:19] <= from_now(seconds=0)


def update(rating: Adapter, mapping: dict, fields: dict) -> None:
    # The response is a redirect to the mapping.
    rating.put(f"{HASHMAP}/mappings/{mapping['mapping_id']}", json=fields, redirect=False)


def with_type_names(costs: dict[str, float], cinder: Adapter) -> dict[str, float]:
    """Gnocchi has the names of volume types, so a price for an ID is set for the name too, unless that has its own."""
    named = {}
    for type_id in filter(UUID.fullmatch, costs):
        try:
            named[cinder.get(f"/types/{type_id}").json()["volume_type"]["name"]] = costs[type_id]
        except (EndpointNotFound, NotFound):
            print(f"Cinder has no volume type with the ID {type_id}", flush=True)
    return {**named, **costs}


def main(configuration: str, region: str, file: str) -> None:
    with open(file) as opened:
        prices = json.load(opened)
    rating = own_user.api(configuration, region, "rating")
    module = rating.get("/v1/rating/modules/hashmap").json()
    if not module["enabled"]:
        rating.put("/v1/rating/modules/hashmap", json={**module, "enabled": True}, redirect=False)
    for metric, price in prices.items():
        service = ensure(rating, "service", metric)
        if not isinstance(price, dict):
            set_cost(rating, price, service_id=service)
            continue
        for attribute, costs in price.items():
            field = ensure(rating, "field", attribute, service_id=service)
            if (metric, attribute) == ("volume.size", "volume_type"):
                costs = with_type_names(costs, own_user.api(configuration, region, "volumev3"))
            for value, cost in costs.items():
                set_cost(rating, cost, value, field_id=field)
    print(f"prices of {', '.join(prices)}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
