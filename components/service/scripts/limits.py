"""Tells a service's pods by which endpoint Keystone knows the limits of what it serves (oslo.limit)."""

import keys
from administrator import log
from identity import Entity, Identity


def tell_endpoint(identity: Identity, region: str, service: Entity, secret: str) -> None:
    """Puts the id into a Secret. Any of the service's endpoints in the region will do."""
    endpoint, *_ = identity.list("endpoint", service_id=service["id"], interface="internal", region_id=region)
    found, data = keys.read(secret)
    keys.call(secret, keys.patch_of(found, {**data, "endpoint_id": endpoint["id"].encode()}))
    log(f"{secret}: endpoint {endpoint['id']}")
