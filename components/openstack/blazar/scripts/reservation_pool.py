"""Makes Nova's aggregate of the hosts that Blazar may hand out, which it does not make itself.

Usage: reservation_pool.py CONFIGURATION REGION
"""

import sys

import own_user

# Blazar's and its filter's default: [nova] aggregate_freepool_name.
NAME = "freepool"


def main(configuration: str, region: str) -> None:
    compute = own_user.api(configuration, region, "compute")
    aggregates = compute.get("/os-aggregates").json()["aggregates"]
    if any(aggregate["name"] == NAME for aggregate in aggregates):
        print(f"aggregate {NAME} already exists", flush=True)
        return
    compute.post("/os-aggregates", json={"aggregate": {"name": NAME}})
    print(f"created aggregate {NAME}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
