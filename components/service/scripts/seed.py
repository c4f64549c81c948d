"""Runs a command that fills a table with defaults, unless the table has ever had a row.

The table's AUTO_INCREMENT tells: it outlives deleted rows, and is part of every backup.

Usage: seed.py VARIABLE TABLE COMMAND...    VARIABLE: the environment variable with the database's URL
"""

import os
import subprocess
import sys

import sqlalchemy

NEXT_ID = "SELECT auto_increment FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = :name"


def main(variable: str, table: str, *command: str) -> None:
    with sqlalchemy.create_engine(os.environ[variable]).connect() as connection:
        next_id = connection.execute(sqlalchemy.text(NEXT_ID), {"name": table}).scalar_one()
    if next_id > 1:
        print(f"Table {table} was filled before. Nothing to do.", flush=True)
        return
    subprocess.run(command, check=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
