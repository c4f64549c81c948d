"""Brings the tables of Freezer to the release that runs. freezer-manage would succeed whatever happens."""

from freezer_api.common import config
from freezer_api.db import manager
from oslo_config import cfg


def main() -> None:
    config.parse_args([])
    config.setup_logging()
    storage = cfg.CONF.storage
    manager.get_db_driver(storage.driver, backend=storage.backend).db_sync()
    print("the database schema is up to date", flush=True)


if __name__ == "__main__":
    main()
