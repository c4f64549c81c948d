"""Deletes old rows of a service that has no purge command.

Usage: purge_rows.py DAYS COLUMN TABLE...    COLUMN holds a time in UTC; OS_DATABASE__CONNECTION is set
"""

import os
import sys

import sqlalchemy

# Galera replicates a transaction as a whole, and other writes wait for it.
BATCH = 1000


def purge(engine: sqlalchemy.engine.Engine, name: str, column: str, days: int) -> int:
    table = sqlalchemy.table(name, sqlalchemy.column("id"), sqlalchemy.column(column))
    before = sqlalchemy.func.subdate(sqlalchemy.func.utc_timestamp(), days)
    old = sqlalchemy.select(table.c.id).where(table.c[column] < before).order_by(table.c.id).limit(BATCH)
    batch, count = old, 0
    while True:
        with engine.begin() as connection:
            # A DELETE by the column, which has no index, would lock every row.
            ids = connection.execute(batch).scalars().all()
            if not ids:
                return count
            # IGNORE keeps the rows that a foreign key still refers to.
            count += connection.execute(table.delete().prefix_with("IGNORE").where(table.c.id.in_(ids))).rowcount
        batch = old.where(table.c.id > ids[-1])


def main(days: str, column: str, *tables: str) -> None:
    engine = sqlalchemy.create_engine(os.environ["OS_DATABASE__CONNECTION"])
    for table in tables:
        print(f"deleted {purge(engine, table, column, int(days))} rows of {table}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
