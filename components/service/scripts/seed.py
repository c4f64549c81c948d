"""Runs a command that fills a table with defaults, unless the table has ever had a row.

The table's AUTO_INCREMENT tells: it outlives deleted rows, and is part of every backup. A marker table exists until the
command has succeeded, so that an interrupted command runs again. It must accept the rows that it has already inserted.

Usage: seed.py VARIABLE TABLE COMMAND...    VARIABLE: the environment variable with the database's URL
"""

import os
import subprocess
import sys

import sqlalchemy

NEXT_ID = "SELECT auto_increment FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = :name"


def main(variable: str, table: str, *command: str) -> None:
    engine = sqlalchemy.create_engine(os.environ[variable], poolclass=sqlalchemy.pool.NullPool)
    key = sqlalchemy.Column("id", sqlalchemy.Integer, primary_key=True)
    marker = sqlalchemy.Table(f"genestack_seeding_{table}", sqlalchemy.MetaData(), key)
    with engine.connect() as connection:
        next_id = connection.execute(sqlalchemy.text(NEXT_ID), {"name": table}).scalar_one()
    if next_id > 1 and not sqlalchemy.inspect(engine).has_table(marker.name):
        print(f"Table {table} was filled before. Nothing to do.", flush=True)
        return
    marker.create(engine, checkfirst=True)
    subprocess.run(command, check=True)
    marker.drop(engine)


if __name__ == "__main__":
    main(*sys.argv[1:])
