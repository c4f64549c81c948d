"""Brings Designate's tables to the release, and says in them which name servers there are.

designate-manage looks for the database elsewhere than the services, and needs one of them for the second.

Usage: designate_database.py POOL [--restored]    POOL: as JSON; its servers are known by names inside the cluster
                                                  --restored: the name servers may have newer zones than the tables

KEY in the environment is what the servers sign with, where the pool is not the default one.
"""

import json
import os
import socket
import sys

# Before anything else: it makes threads green.
import designate.cmd
import designate.conf
import sqlalchemy
from designate import objects, rpc, utils
from designate.central.service import Service
from designate.manage.database import DatabaseCommands
from designate.manage.pool import PoolCommands
from oslo_db import options


class Pool(PoolCommands):
    def _setup(self, *_: bool) -> None:
        self.central_api = Service()
        self.central_api.notifier = rpc.get_notifier("central")

    def _get_pool(self, pool_data: dict) -> objects.Pool:
        """The service would wrap a PoolNotFound for its way through the queue."""
        key = "id" if "id" in pool_data else "name"
        return self.central_api.storage.find_pool(self.context, {key: pool_data[key]})

    def _update_zones(self, pool: objects.Pool) -> None:
        """It would give every zone the pool's masters, and so take their own from secondary zones."""

    def _create_or_update_pool(self, pool_data: dict) -> None:
        super()._create_or_update_pool(pool_data)
        if "KEY" in os.environ:
            name = pool_data["catalog_zone"]["catalog_zone_fqdn"].rstrip(".")
            self._set_key(self._get_pool(pool_data), name, os.environ["KEY"])

    def _set_key(self, pool: objects.Pool, name: str, secret: str) -> None:
        storage = self.central_api.storage
        for old in storage.find_tsigkeys(self.context, {"name": name}):
            storage.delete_tsigkey(self.context, old.id)
        key = objects.TsigKey(name=name, algorithm="hmac-sha256", secret=secret, scope="POOL", resource_id=pool.id)
        storage.create_tsigkey(self.context, key)

    @staticmethod
    def _load_config(filename: str) -> list[dict]:
        with open(filename) as file:
            pool = json.load(file)
        for server in [*pool["nameservers"], *(target["options"] for target in pool["targets"])]:
            server["host"] = address_of(server["host"])
        return [pool]


def address_of(host: str) -> str:
    """Designate's programs cannot tell each other of names. That of a Service stays as long as the Service."""
    [(*_, (address, *_)), *_] = socket.getaddrinfo(host, None)
    return address


def renew_zones(connection: str) -> None:
    """Servers keep a zone whose serial number is higher than that of what they are offered."""
    with sqlalchemy.create_engine(connection).begin() as transaction:
        # designate-producer looks for it, and gives them the time. A secondary zone's serial is its master's.
        renew = "UPDATE zones SET increment_serial = 1 WHERE deleted = '0' AND type <> 'SECONDARY'"
        transaction.execute(sqlalchemy.text(renew))


def main(pool: str, *words: str) -> None:
    utils.read_config("designate", sys.argv[:1])
    configuration = designate.conf.CONF
    options.set_defaults(configuration)
    DatabaseCommands().sync(configuration.database.connection)
    Pool().update(pool, delete=False)
    if "--restored" in words:
        renew_zones(configuration.database.connection)


if __name__ == "__main__":
    main(*sys.argv[1:])
